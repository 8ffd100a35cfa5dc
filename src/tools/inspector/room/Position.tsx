/** The room after the shown event. That event's changes are highlighted. */
import type { ReactNode } from "react"
import { useAttempt } from "../Notices.tsx"
import { Tree } from "../values/Tree.tsx"
import { Badge, Problem } from "../Widgets.tsx"
import type { Room, RoomProps } from "./useRoom.ts"

const changedBelow = ({ inspection }: Room, ...prefix: ReadonlyArray<string>): ReadonlyArray<ReadonlyArray<string>> =>
  inspection.changes.filter(({ path }) => prefix.every((key, at) => path[at] === key))
    // Another item may now have the index of a removed one, so only its parents are highlighted.
    .map(({ after, path }) => (after === undefined ? [...path.slice(0, -1), ""] : path).slice(prefix.length))

export const State = ({ room }: RoomProps): ReactNode => {
  const { state } = room.inspection.position
  const attempt = useAttempt()
  const copy = async (): Promise<string> => {
    await navigator.clipboard.writeText(JSON.stringify(state, null, 2))
    return "Copied the state."
  }
  return (
    <>
      <Tree label="State" value={state} changed={changedBelow(room, "state")} />
      <p className="padded">
        <button onClick={() => attempt(copy)}>Copy as JSON</button>
      </p>
    </>
  )
}

export const Views = ({ room }: RoomProps): ReactNode => {
  const { problems, seats, view } = room.inspection.position
  return (
    <>
      <Problem text={problems.join("\n")} />
      {seats.map(({ account, isAway, isBot, isVacant, name, privateView, seat }, at) => (
        <div key={seat}>
          <h4 className="row">
            <span className="seat">{seat}</span>
            {name}
            {account !== null && <code className="muted">{account}</code>}
            {isBot && <Badge text="bot" />}
            {isAway && <Badge text="away" />}
            {isVacant && <Badge text="vacant" />}
          </h4>
          {privateView !== null && (
            <Tree
              label={`Private view of seat ${seat}`}
              value={privateView}
              changed={changedBelow(room, "seats", String(at), "privateView")}
            />
          )}
        </div>
      ))}
      <h4>Everybody sees</h4>
      <Tree label="View" value={view} changed={changedBelow(room, "view")} />
    </>
  )
}

export const Effects = ({ room }: RoomProps): ReactNode => {
  const { effects } = room.inspection.position
  return effects.length === 0
    ? <p className="empty">No effects are waiting.</p>
    : (
      <Tree
        label="Waiting effects"
        value={effects.map(({ key, ...rest }) => ({ ...rest, key }))}
        changed={changedBelow(room, "effects")}
      />
    )
}
