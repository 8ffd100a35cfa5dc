import type { ReactNode } from "react"
import type { Inspection } from "../../../protocol/Inspection.ts"
import type { Load } from "../DevTools.tsx"
import { Failures } from "../pages/Failures.tsx"
import { Problem, Tabs } from "../Widgets.tsx"
import { Changes } from "./Changes.tsx"
import { Events } from "./Events.tsx"
import { Failure } from "./Failure.tsx"
import { Measures } from "./Measures.tsx"
import { Effects, State, Views } from "./Position.tsx"
import { Send } from "./Send.tsx"
import { Summary } from "./Summary.tsx"
import { Timeline } from "./Timeline.tsx"
import { type Subject, useRoom } from "./useRoom.ts"

interface Props extends Subject {
  readonly isHidden: boolean
  /** Null on a live server. */
  readonly onLoad: Load | null
  readonly stage: (inspection: Inspection | undefined) => ReactNode
}

export const RoomPage = ({ isHidden, onLoad, stage, ...subject }: Props): ReactNode => {
  const { id, recording } = subject
  const isDev = onLoad !== null
  // A live server replays the room's recording for each answer, so it is asked only on demand.
  const { error, room } = useRoom(subject, isDev && !isHidden && recording === undefined ? 250 : null)
  const isUnopened = isDev && room === undefined && recording === undefined && error?.reason === "not-found"
  return (
    <div className="room" hidden={isHidden}>
      {room && <Summary room={room} recording={recording} />}
      {room?.inspection.failure && <Failure room={room} recording={recording} isDev={isDev} />}
      {stage(room?.inspection)}
      {isUnopened
        ? <p className="empty">The room opens when its first player joins.</p>
        : <Problem text={error?.message} />}
      {!room && !error && <p className="empty">Loading…</p>}
      {room && !isHidden && (
        <>
          <Timeline room={room} />
          <div className="panels">
            <Events room={room} />
            <Changes room={room} />
            <Tabs
              tabs={{
                State: <State room={room} />,
                Views: <Views room={room} />,
                Effects: <Effects room={room} />,
                Send: room.isControlled && <Send room={room} />,
                Performance: room.isControlled && <Measures room={room} />,
                Failures: <Failures id={id} onLoad={onLoad} />
              }}
            />
          </div>
        </>
      )}
    </div>
  )
}
