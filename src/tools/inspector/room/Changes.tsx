import type { ReactNode } from "react"
import type { Entry, Inspection } from "../../../protocol/Inspection.ts"
import { useAnswer } from "../useAnswer.ts"
import { preview } from "../values/Text.ts"
import { Tree } from "../values/Tree.tsx"
import { Problem } from "../Widgets.tsx"
import { detailOf, kindOf } from "./Events.tsx"
import type { RoomProps } from "./useRoom.ts"

/** The node reports no more changes than this. */
const changesMax = 200

const ChangeList = ({ inspection: { at, changes, events, position } }: { inspection: Inspection }): ReactNode => {
  const event = events.find((one) => one.at === at)
  /** A path has a seat's index, which is easily mistaken for its number. */
  const titleOf = (path: ReadonlyArray<string>): string => {
    const seat = path[0] === "seats" && path.length > 2 ? position.seats[Number(path[1])]?.seat : undefined
    return (seat === undefined ? path : [`(seat ${seat})`, ...path.slice(2)]).join(".")
  }
  return (
    <>
      <h4>
        Event {at} <span className="muted">{event ? kindOf(event) : changes.length > 0 && "tick"}</span>
      </h4>
      {event && event.detail !== null && <Tree label="Event" value={{ [kindOf(event)]: detailOf(event) }} />}
      <Problem text={event?.refusals.map((reason) => `Refused: ${reason}`).join("\n")} />
      <ul className="changes">
        {changes.map(({ after, before, path }) => (
          <li key={JSON.stringify(path)}>
            <span className="key">{titleOf(path)}</span> {before !== undefined && <del>{preview(before, 200)}</del>}
            {" "}
            {after !== undefined && <ins>{preview(after, 200)}</ins>}
          </li>
        ))}
        {changes.length === 0 && <li className="muted">No changes.</li>}
        {changes.length >= changesMax && <li className="muted">Only the first {changesMax} changes are shown.</li>}
      </ul>
    </>
  )
}

const Earlier = ({ event, id }: { id: string; event: Entry }): ReactNode => {
  const { answer, error } = useAnswer<Inspection>("backend/inspect", { id, at: event.at }, null, id)
  return error ? <Problem text={error.message} /> : answer && <ChangeList inspection={answer} />
}

/** Ticks follow a move too quickly for anybody to read its changes, so those of the latest listed event stay. */
export const Changes = ({ room: { inspection, isControlled, selected } }: RoomProps): ReactNode => {
  const { at, events, id, status } = inspection
  const latest = isControlled ? events.findLast((event) => event.at <= at) : undefined
  const isRunning = latest !== undefined && status === "playing" && selected === undefined
  return (
    <section className="panel">
      <header>
        <h3>Changes</h3>
      </header>
      <div role="group" aria-label="Changes" tabIndex={0}>
        {!isRunning && <ChangeList inspection={inspection} />}
        {latest && (isRunning || latest.at < at) && <Earlier id={id} event={latest} />}
      </div>
    </section>
  )
}
