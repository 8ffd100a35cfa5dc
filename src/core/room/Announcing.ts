/** Keeps the events that the rules `announce` in the room's state, for as long as a client may need to catch up. */
import { type Announced, type Announcement, announcementAt, pageOf } from "../../protocol/Announced.ts"
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { foreignOf } from "../../protocol/ForeignMark.ts"
import type { SeatId, Seq } from "../../protocol/Ids.ts"
import { check } from "../data/ClientValues.ts"
import { weightOf } from "../data/codec/Weight.ts"
import type { Command } from "./Commands.ts"
import type { AnyRules } from "./Rules.ts"

/**
 * A list keeps the events of the last `seconds`, and the last `countMin` whatever their age. `countMax` and `weightMax`
 * come first. The lists of all seats together may weigh four times as much as one.
 */
export const kept = { seconds: 10, countMin: 32, countMax: 1_024, weightMax: 256 * 1024 }

type Announce = Extract<Command, { readonly _tag: "announce" }>

const none: Announced = { first: 1, last: 0, forgottenUpTo: 0 as Seq, pages: {} }

const weights = new WeakMap<Announced, number>()

const weigh = (list: Announced): number =>
  weights.get(list)
    ?? Object.values(list.pages).flatMap(Object.values).reduce((sum, { event }) => sum + weightOf(event), 0)

/** Old events are dropped only here, so a list never changes without news. */
const including = (list: Announced, added: Announcement, tickRate: number, weightMax: number): Announced => {
  const last = list.last + 1
  const pages: Record<string, Announced["pages"][string]> = {
    ...list.pages,
    [pageOf(last)]: { ...list.pages[pageOf(last)], [last]: added }
  }
  let { first, forgottenUpTo } = list
  let weight = weigh(list) + weightOf(added.event)
  for (; first < last; first++) {
    const { event, seq, tick } = announcementAt(list, first)!
    const isOld = last - first >= kept.countMin && added.tick - tick > kept.seconds * tickRate
    if (!isOld && last - first < kept.countMax && weight <= weightMax) break
    const { [first]: _, ...rest } = pages[pageOf(first)]!
    if (pageOf(first + 1) === pageOf(first)) pages[pageOf(first)] = rest
    else delete pages[pageOf(first)]
    weight -= weightOf(event)
    forgottenUpTo = seq
  }
  const next = { first, last, forgottenUpTo, pages }
  weights.set(next, weight)
  return next
}

/**
 * The command's event in normal form. Throws if the command is invalid. In a log without a date, which 0.6.0 or an earlier
 * release has written, the event may have the unnamed fields that its schema's library keeps.
 */
export const eventOf = ({ Event }: Pick<AnyRules, "Event">, { event, to }: Announce, isUndated = false): unknown => {
  const isKept = isUndated && Event !== undefined && foreignOf(Event.ast)?.accepts(event, false, undefined) === true
  const checked = Event === undefined
    ? "A game that uses ctx.announce needs an Event schema."
    : check("event", event, isKept ? undefined : Event)
  if (typeof checked === "string") throw new TypeError(checked)
  if (to !== undefined && !Number.isInteger(to)) {
    throw new TypeError("ctx.announce takes one event, and then optionally { to } with a seat or a list of seats.")
  }
  return checked.value
}

/** An event for a seat that nobody holds is dropped. */
export const announced = (rules: AnyRules, state: RoomState, command: Announce): RoomState => {
  const { clock: tick, events = none, seatEvents, seats, seq } = state
  const { to } = command
  const event = eventOf(rules, command, state.dated === undefined)
  if (to === undefined) {
    return { ...state, events: including(events, { seq, tick, event }, rules.tickRate, kept.weightMax) }
  }
  if (!seats.some(({ seat }) => seat === to)) return state
  const weightMax = 4 * kept.weightMax / Math.max(4, seats.length)
  const list = including(seatEvents?.[to] ?? none, { seq, tick, after: events.last, event }, rules.tickRate, weightMax)
  return { ...state, seatEvents: { ...seatEvents, [to]: list } }
}

export const withoutSeat = <State extends RoomState>(state: State, seat: SeatId): State => {
  const { [seat]: list, ...seatEvents } = state.seatEvents ?? {}
  return list === undefined ? state : { ...state, seatEvents }
}

const emptied = (list: Announced, seq: Seq | undefined): Announced => ({
  first: list.last + 1,
  last: list.last,
  forgottenUpTo: seq ?? announcementAt(list, list.last)?.seq ?? list.forgottenUpTo,
  pages: {}
})

/** The lists without their events, for another version of the game or a new log that begins at `seq`. Their numbering continues. */
export const forgotten = (
  { Event }: Pick<AnyRules, "Event">,
  { events, seatEvents }: RoomState,
  seq?: Seq
): Pick<RoomState, "events" | "seatEvents"> =>
  Event === undefined ? {} : {
    ...(events && { events: emptied(events, seq) }),
    ...(seatEvents
      && {
        seatEvents: Object.fromEntries(Object.entries(seatEvents).map(([seat, list]) => [seat, emptied(list, seq)]))
      })
  }
