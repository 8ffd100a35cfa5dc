import { type KeyboardEvent, memo, type ReactNode } from "react"
import type { Entry, Position } from "../../../protocol/Inspection.ts"
import { preview } from "../values/Text.ts"
import type { RoomProps } from "./useRoom.ts"

/** No more of a tick's inputs fit into a row. */
const inputsMax = 8

/** Plainer words for some of the log's tags. */
const kinds: Readonly<Record<string, string>> = {
  acted: "lobby",
  actions: "action",
  commanded: "command",
  placed: "paused",
  reigned: "new host",
  seated: "joined",
  settled: "effect",
  timed: "clock"
}

export const kindOf = ({ kind }: Entry): string => kinds[kind] ?? kind

export const nameOf = ({ seats }: Position, seat: number): string => {
  const name = seats.find((one) => one.seat === seat)?.name
  if (name === undefined) return `Seat ${seat}`
  return seats.some((one) => one.seat !== seat && one.name === name) ? `${name} (seat ${seat})` : name
}

export const detailOf = ({ detail }: Entry): unknown =>
  Array.isArray(detail) && detail.length === 1 ? detail[0] : detail

export const describe = (entry: Entry, position: Position): string => {
  if (entry.kind === "tick" && Array.isArray(entry.detail)) {
    return entry.detail.slice(0, inputsMax).map(({ input, seat }) => `${nameOf(position, seat)} ${preview(input)}`)
      .join(", ")
  }
  const name = entry.seat === null ? "" : nameOf(position, entry.seat)
  const detail = detailOf(entry)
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
              kind={event.refusals.length > 0 ? "refused" : kindOf(event)}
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
