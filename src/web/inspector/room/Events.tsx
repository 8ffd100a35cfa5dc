import { type KeyboardEvent, memo, type ReactNode } from "react"
import type { Entry, Position } from "../../../protocol/Inspection.ts"
import { count, preview } from "../values/Text.ts"
import { Tree } from "../values/Tree.tsx"
import { Problem } from "../Widgets.tsx"
import type { RoomProps } from "./useRoom.ts"

/** The node reports no more changes than this. */
const changesMax = 200

export const nameOf = ({ seats }: Position, seat: number): string =>
  seats.find((one) => one.seat === seat)?.name ?? `Seat ${seat}`

const detailOf = ({ detail }: Entry): unknown => Array.isArray(detail) && detail.length === 1 ? detail[0] : detail

export const describe = (entry: Entry, position: Position): string => {
  const [name, detail] = [entry.seat === null ? "" : nameOf(position, entry.seat), detailOf(entry)]
  return detail === null || detail === name ? name : `${name} ${preview(detail)}`.trim()
}

/** Scrolls only the list, whereas `scrollIntoView` would also move the page. */
const reveal = (row: HTMLElement | null): void => {
  const list = row?.parentElement
  if (!row || !list) return
  const margin = 2 * row.offsetHeight
  const least = row.offsetTop + row.offsetHeight + margin - list.clientHeight
  list.scrollTop = Math.min(Math.max(list.scrollTop, least), row.offsetTop - margin)
}

const Row = memo((
  { at, isLater, isShown, kind, text }: { at: number; kind: string; text: string; isShown: boolean; isLater: boolean }
): ReactNode => (
  <div
    ref={isShown ? reveal : null}
    id={`event-${at}`}
    role="option"
    aria-selected={isShown}
    data-at={at}
    className={isLater ? "later" : undefined}
  >
    <span className="muted">{at}</span> <b data-kind={kind}>{kind}</b> <span>{text}</span>
  </div>
))

export const Events = ({ room: { inspection, isControlled, run, select, selected } }: RoomProps): ReactNode => {
  const { at, current, events, position } = inspection
  const shown = events.findLastIndex((event) => event.at <= (selected ?? at))
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Escape") return select(undefined)
    const to = { ArrowUp: shown - 1, ArrowDown: shown + 1, Home: 0, End: events.length - 1 }[event.key]
    if (to === undefined || !(to in events)) return
    event.preventDefault()
    select(events[to].at)
  }
  return (
    <section className="panel">
      <header>
        <h3>Events</h3>
        {selected !== undefined && isControlled && (
          <button onClick={() => run("seek", { at: selected })}>Rewind to here</button>
        )}
        {selected !== undefined && <button onClick={() => select(undefined)}>Show the present</button>}
      </header>
      {events.length === 0 ? <p className="empty">No recent events.</p> : (
        <div
          className="events"
          role="listbox"
          aria-label="Events"
          aria-activedescendant={shown < 0 ? undefined : `event-${events[shown].at}`}
          tabIndex={0}
          onKeyDown={onKeyDown}
          onClick={({ target }) => {
            const row = (target as Element).closest("[data-at]")
            if (row !== null) select(Number(row.getAttribute("data-at")))
          }}
        >
          {events.map((event, index) => (
            <Row
              key={event.at}
              at={event.at}
              kind={event.refusals.length > 0 ? "refused" : event.kind}
              text={describe(event, position)}
              isShown={index === shown}
              isLater={event.at > current}
            />
          ))}
        </div>
      )}
    </section>
  )
}

export const Changes = ({ room: { inspection: { at, changes, events, position } } }: RoomProps): ReactNode => {
  const event = events.find((one) => one.at === at)
  /** A path has a seat's index, which is easily mistaken for its number. */
  const titleOf = (path: ReadonlyArray<string>): string => {
    const seat = path[0] === "seats" ? position.seats[Number(path[1])]?.seat : undefined
    return (seat === undefined ? path : [`(seat ${seat})`, ...path.slice(2)]).join(".")
  }
  return (
    <section className="panel">
      <header>
        <h3>What event {count(at)} changed</h3>
      </header>
      <div role="group" aria-label="Changes" tabIndex={0}>
        {event && event.detail !== null && <Tree label="Event" value={{ [event.kind]: detailOf(event) }} />}
        <Problem text={event?.refusals.map((reason) => `Refused: ${reason}`).join("\n")} />
        <ul className="changes">
          {changes.map(({ after, before, path }) => (
            <li key={JSON.stringify(path)}>
              <span className="key">{titleOf(path)}</span> {before !== undefined && <del>{preview(before, 200)}</del>}
              {" "}
              {after !== undefined && <ins>{preview(after, 200)}</ins>}
            </li>
          ))}
        </ul>
        {changes.length === 0 && <p className="empty">No changes.</p>}
        {changes.length >= changesMax && <p className="empty">Only the first {changesMax} changes are shown.</p>}
      </div>
    </section>
  )
}
