/**
 * Puts a room into a position, which only a dev node asks for. The game comes from the position. The log, the clock, the
 * players' connections, their receipts and the outbox stay the room's own, so that none of them ever goes back.
 *
 * The room is then paused: it ticks, and players come and go, but no rule runs. The rules hear of the differences when it
 * continues.
 */
import { type Event, type EventOf, RoomSnapshot, type SeatRecord } from "../../protocol/Event.ts"
import type { Clock, SeatId, Seq } from "../../protocol/Ids.ts"
import type { Pause } from "../../protocol/Placement.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import type { Applying } from "./Applying.ts"
import * as Outbox from "./Outbox.ts"
import * as Players from "./Players.ts"
import { withEdition } from "./results/EarlierResults.ts"
import * as Results from "./results/Results.ts"
import type { AnyRules } from "./Rules.ts"
import { limit } from "./Seats.ts"
import * as Suspended from "./Suspended.ts"
import { isVacant, vacated } from "./Vacancies.ts"

type RoomState = RoomSnapshot

const readSnapshot = /* @__PURE__ */ bodyReader(RoomSnapshot)

const decoded = (bytes: Uint8Array): RoomState => {
  const state = readSnapshot(bytes)
  if (state === null) throw new TypeError("The position cannot be decoded.")
  return state
}

/** Moves the end of the match's stage along with the clock. */
export const postponed = (match: RoomState["match"], ticks: number): RoomState["match"] =>
  match?.until == null ? match : { ...match, until: Math.max(0, match.until + ticks) as Clock }

const seatsOf = (room: RoomState, position: RoomState): Pick<RoomState, "seats"> & Pick<Pause, "newcomers"> => {
  const players = room.seats.filter((record) => !isVacant(record))
  const known = position.seats.filter(({ seat }) => position.paused?.newcomers.includes(seat) !== true)
  const added = players.filter(({ seat }) => known.every((record) => record.seat !== seat))
  const kept = known.map((record) => players.find(({ seat }) => seat === record.seat) ?? vacated(record, players))
  return { seats: [...kept, ...added], newcomers: added.map(({ seat }) => seat) }
}

const moderationOf = (room: RoomState, { moderation }: RoomState): Pick<RoomState, "moderation"> => {
  const { barred = [], isLocked = false, muted = [] } = moderation ?? {}
  const own = room.moderation ?? (moderation && { ...moderation, last: null })
  return own ? { moderation: { ...own, barred, isLocked, muted } } : {}
}

const merged = ({ barredEarlier: _b, suspended: _s, ...room }: RoomState, position: RoomState, at: Seq): RoomState => {
  const { backend, barredEarlier, game, leavers, options, outbox, paused, result, secret, suspended, time } = position
  const { newcomers, seats } = seatsOf(room, position)
  const away = position.seats.flatMap(({ awaySince, seat }) => awaySince === null ? [] : seat)
  const { absent = away, answers = [] } = paused ?? suspended ?? {}
  const { finished: _f, ...record } = room.backend ?? {}
  const waiting = paused?.waiting ?? Outbox.pendingIn(position)
  return {
    ...Results.reset(room, false),
    ...leavers && { leavers },
    ...result && { result },
    game,
    options,
    seats,
    nextSeat: Math.max(position.nextSeat, room.nextSeat, ...newcomers.map((seat) => seat + 1)) as SeatId,
    match: postponed(position.match, room.clock - (suspended ?? position).clock),
    ...moderationOf(room, position),
    ...(barredEarlier && { barredEarlier }),
    ...(secret && { secret }),
    ...(room.time && { time: time ?? { ...room.time, deadlineMs: null } }),
    ...(room.outbox && { outbox: { ...room.outbox, leavers: outbox?.leavers ?? [] } }),
    ...((room.backend ?? backend?.finished) && {
      backend: { ...record, ...(backend?.finished && { finished: backend.finished }) }
    }),
    placed: { seq: room.seq, at, seed: (position.placed ?? position).seed },
    paused: { absent, answers, newcomers, waiting, settled: room.paused?.settled ?? [] }
  }
}

export const placed = (room: RoomState, { at, position, seats: moves }: EventOf<"placed">): RoomState => {
  const seats = moves?.flatMap(([from, seat]) => room.seats.flatMap((one) => one.seat === from ? { ...one, seat } : []))
  return merged({ ...room, seats: seats ?? room.seats }, withEdition(decoded(position), room.edition), at)
}

/** The paused room after an event, or null if the event is applied as usual, which then calls no rule. */
export const deferred = (state: RoomState, paused: Pause, event: Event): RoomState | null => {
  const withSeat = (seat: SeatId, change: (record: SeatRecord) => SeatRecord | []): RoomState => (
    { ...state, seats: state.seats.flatMap((record) => record.seat === seat ? change(record) : record) }
  )
  switch (event._tag) {
    case "seated": {
      const next = Players.withRecord(state, event)
      const isNew = next.seats.length > state.seats.length
      return isNew ? { ...next, paused: { ...paused, newcomers: [...paused.newcomers, event.seat] } } : next
    }
    case "away":
      return withSeat(event.seat, (record) => ({ ...record, awaySince: state.clock }))
    case "back":
      return withSeat(event.seat, (record) => Players.returned(record, event))
    case "left":
      return {
        ...withSeat(event.seat, (record) => paused.newcomers.includes(record.seat) ? [] : vacated(record)),
        paused: { ...paused, newcomers: paused.newcomers.filter((seat) => seat !== event.seat) }
      }
    case "settled": {
      const { answer, key } = event
      const settled = [...paused.settled, { answer, key }]
      return state.closing ? null : { ...Outbox.without(state, key), paused: { ...paused, settled } }
    }
    default:
      return ["actions", "continued", "ended", "matched", "placed", "reigned", "sealed"].includes(event._tag)
        ? null
        : state
  }
}

/** No match has this number, so the rules do not get the answer to such an effect. */
const undoneRound = 2 ** 30

const undelivered = { ok: false, reason: "The effects of a loaded position are not delivered." } as const

export const continued = (rules: AnyRules, before: RoomState, event: EventOf<"continued">): Applying => {
  const { atMs, seq } = event
  const { paused, ...room } = event.room ? merged({ ...decoded(event.room), seq }, before, seq) : before
  if (paused === undefined) return before
  const { clock, match, outbox, time } = room
  const { absent, newcomers, waiting } = paused
  const pending = Outbox.pendingIn(room)
    .map((one) => waiting.find(({ key }) => key === one.key) ? one : { ...one, round: undoneRound })
  const answers = waiting.flatMap((one) =>
    one._tag !== "effect" || one.round !== (match?.round ?? 0) || pending.some(({ key }) => key === one.key)
      ? []
      : { effect: one.effect, answer: event.settled.find(({ key }) => key === one.key)?.answer ?? undelivered }
  )
  const seatsMax = limit(rules, room.options)
  const seats = room.seats.filter(({ seat }, index) => index < seatsMax || !newcomers.includes(seat))
  const state: Applying = {
    ...room,
    seats,
    placed: { ...room.placed!, seq, at: room.placed!.at + 1 as Seq },
    ...(outbox && { outbox: { ...outbox, pending } }),
    ...(time && { time: { ...time, originMs: atMs - time.elapsedMs } })
  }
  const joined = seats.reduce(
    (now, { seat }) => newcomers.includes(seat) ? Players.entering(rules, now, seat) : now,
    state
  )
  // What remains is the same as after a suspension that took no time.
  const suspended = { rule: "", atMs, clock, absent, leavers: [], answers: [...paused.answers, ...answers] }
  return Suspended.resumed(rules, { ...joined, suspended }, { _tag: "resumed", seq, atMs })
}
