import type { ReactNode } from "react"
import { control, fetchRecording, saveRecording } from "../Calls.ts"
import { useAttempt } from "../Notices.tsx"
import { linkTo } from "../Route.ts"
import { count, duration } from "../values/Text.ts"
import { Badge } from "../Widgets.tsx"
import type { RoomProps } from "./useRoom.ts"

export const Summary = ({ recording, room }: RoomProps & { recording: string | undefined }): ReactNode => {
  const { current, game, id, position: { deadlineInMs, stage, tick }, status } = room.inspection
  const attempt = useAttempt()
  const save = async (): Promise<void> =>
    saveRecording(
      `${id}-${current}`,
      room.isControlled ? (await control("save", { id })).file : await fetchRecording(id, recording)
    )
  // A live room is inspected through its recording, which does not show whether it is asleep or over.
  const badge = recording !== undefined ? "recording" : room.isControlled || status !== "playing" ? status : null
  const facts = {
    Game: `${game.name} v${game.version}`,
    Stage: stage,
    Tick: game.tickRate > 0 ? count(tick) : null,
    Deadline: deadlineInMs === null ? "none" : `in ${duration(deadlineInMs)}`
  }
  return (
    <header className="summary row">
      <h2>{id}</h2>
      {badge !== null && <Badge text={badge} />}
      {recording !== undefined && <a href={linkTo({ room: id })}>Back to the room</a>}
      <dl className="row">
        {Object.entries(facts).map(([name, text]) =>
          text && (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{text}</dd>
            </div>
          )
        )}
      </dl>
      <span className="end" />
      {!room.isControlled && <button onClick={room.refresh}>Refresh</button>}
      <button onClick={() => attempt(save)}>
        {room.isControlled ? "Save the position" : "Download the recording"}
      </button>
    </header>
  )
}
