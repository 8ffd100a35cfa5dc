/** A timeline's events as the inspector lists them and steps through them. */
import type { Receipt } from "../../../protocol/Action.ts"
import type { Entry } from "../../../protocol/Inspection.ts"
import { isEmptyTick } from "../../../protocol/Recording.ts"
import type { Event } from "../../room/Room.ts"
import type { Timeline } from "./Timeline.ts"

const entriesPerSide = 250

const isOfGame = ({ _tag }: Event): boolean => _tag !== "continued" && _tag !== "recalled"

/** An event's other fields may identify a seat's token, and are of no use to a developer. */
const detailOf = (event: Event): unknown => {
  switch (event._tag) {
    case "actions":
      return event.actions.map((action, index) => (event.failed?.find(([at]) => at === index) ?? [index, action])[1])
    case "tick":
      return event.inputs.map(([seat, , input]) => ({ seat, input }))
    case "commanded":
      return event.command
    case "settled":
      return event.answer
    case "seated":
      return event.profile.name
    case "acted":
      return event.act
    default:
      return null
  }
}

const isMove = (event: Event, refusals: Receipt["refusals"] = []): boolean =>
  event._tag === "actions"
    ? Math.max(refusals.length, event.failed?.length ?? 0) < event.actions.length
    : event._tag === "commanded" || (event._tag === "tick" && event.inputs.length > 0)

export const entryOf = (event: Event, refusals: Receipt["refusals"] = []): Entry => ({
  at: event.seq,
  kind: event._tag,
  seat: "seat" in event ? event.seat : "by" in event && typeof event.by === "number" ? event.by : null,
  detail: detailOf(event),
  isMove: isMove(event, refusals),
  refusals: refusals.map(([, reason]) => reason)
})

/** Up to `by` events after the position `at`, or before it if `by` is negative. The nearest comes first. */
const scan = (timeline: Timeline, at: number, by: number, counts: (event: Event) => boolean): Array<Event> => {
  const found: Array<Event> = []
  for (let next = by > 0 ? at + 1 : at; found.length < Math.abs(by); next += Math.sign(by)) {
    const event = timeline.eventAt(next)
    if (event === undefined) break
    if (counts(event)) found.push(event)
  }
  return found
}

export const entriesAround = (timeline: Timeline, at: number): ReadonlyArray<Entry> => {
  const side = (by: number) =>
    scan(timeline, at, by, (event) => isOfGame(event) && !isEmptyTick(event) && event._tag !== "idled")
  return [...side(-entriesPerSide).reverse(), ...side(entriesPerSide)]
    .map((event) => entryOf(event, timeline.refusals.get(event.seq)))
}

/** The position after that many more events or moves, or before that many earlier ones. */
export const stepped = (timeline: Timeline, at: number, by: number, unit: "event" | "move"): number => {
  const counts = unit === "event" ? isOfGame : (event: Event) => isMove(event, timeline.refusals.get(event.seq))
  const found = scan(timeline, at, by, counts)
  if (by > 0) return found[by - 1]?.seq ?? timeline.last
  return found.length === 0 ? at : Math.max(timeline.first, found.at(-1)!.seq - 1)
}

export const movesIn = (timeline: Timeline): number =>
  scan(timeline, timeline.last, -Infinity, (event) => isMove(event, timeline.refusals.get(event.seq))).length
