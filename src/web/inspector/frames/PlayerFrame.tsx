import { type ReactNode, useRef } from "react"
import type { Inspection } from "../../../protocol/Inspection.ts"
import type { FrameEvent } from "../../../protocol/InspectorServer.ts"
import { linkTo } from "../Route.ts"
import { Badge, IconButton, Problem } from "../Widgets.tsx"
import type { Frame, Frames } from "./useFrames.ts"

interface Props {
  readonly app: string
  readonly frame: Frame
  readonly frames: Frames
  readonly inspection: Inspection | undefined
  readonly zoom: number
}

const lagsMs = [0, 50, 100, 200, 500, 1000]

export const PlayerFrame = ({ app, frame: { player, report }, frames, inspection, zoom }: Props): ReactNode => {
  const element = useRef<HTMLIFrameElement>(null)
  const { id, isOffline, lagMs } = player
  const otherRoom = player.room === null && inspection && report?.room !== inspection.id && report?.room
  const seated = otherRoom ? undefined : inspection?.position.seats.find(({ seat }) => seat === report?.seat)
  const remove = (): void => {
    element.current?.dispatchEvent(new Event("hostless-leave" satisfies FrameEvent))
    frames.remove(id)
  }
  return (
    <section className="frame" aria-label={player.name}>
      <header>
        {seated && <span className="seat" title={`Seat ${seated.seat}`}>{seated.seat}</span>}
        <h3>{seated?.name ?? player.name}</h3>
        {otherRoom && <a href={linkTo({ room: otherRoom })}>In another room</a>}
        {report && report.status !== "connected" && <Badge text={report.status} />}
        <select
          aria-label="Lag"
          value={lagMs}
          onChange={({ target }) => frames.change(id, { lagMs: Number(target.value) })}
        >
          {lagsMs.map((ms) => <option key={ms} value={ms}>{ms === 0 ? "No lag" : `${ms} ms`}</option>)}
        </select>
        <label>
          <input
            type="checkbox"
            checked={isOffline}
            onChange={() => frames.change(id, { isOffline: !isOffline })}
          />Offline
        </label>
        <IconButton
          icon="reload"
          label="Reload the frame"
          onClick={() => element.current?.contentWindow?.location.reload()}
        />
        <IconButton icon="close" label="Remove the player" onClick={remove} />
      </header>
      <Problem text={report?.error} />
      <div>
        <iframe
          key={player.room}
          ref={element}
          title={`The app of ${player.name}`}
          src={app}
          data-hostless={JSON.stringify(player)}
          style={{ width: `${100 / zoom}%`, height: `${100 / zoom}%`, transform: `scale(${zoom})` }}
        />
      </div>
    </section>
  )
}
