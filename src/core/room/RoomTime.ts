/**
 * Real time in a room. Rules must not read a clock, so the room counts its ticks, and the host logs its own clock
 * whenever that is well ahead of the count: after sleep, a restart or a stall. A deadline is part of the room's state and
 * is cleared by the event that fires it, so it fires exactly once in every log.
 */
import type { Event, EventOf, RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { RoomTime } from "../../protocol/RoomTime.ts"
import { isInLobby, unlessOver, withOptions } from "./Actions.ts"
import { afterCall, type Applying, withResult } from "./Applying.ts"
import { isFinished } from "./BackendRecord.ts"
import { isEnvelope } from "./context/OwnState.ts"
import { isOn } from "./Match.ts"
import { postponed } from "./Outages.ts"
import * as Pauses from "./Pauses.ts"
import type { AnyRules } from "./Rules.ts"
import { ticksOf } from "./Stepless.ts"
import { callPublicly } from "./Trail.ts"

/** The longest lifetime, and the most distant deadline. */
export const spanMaxMs = 366 * 24 * 60 * 60 * 1_000

export const keepsTime = ({ has, lifetime }: AnyRules): boolean => lifetime !== undefined || has.timers || has.onWake

export const begun: RoomTime = { originMs: null, elapsedMs: 0, usedMs: 0, deadlineMs: null, away: [] }

/** The record for a room that has had none. Its rules have counted its ticks as its time. */
export const begunIn = ({ tickRate }: AnyRules, { clock }: RoomState): RoomTime => {
  const elapsedMs = clock * 1_000 / tickRate
  return { ...begun, elapsedMs, usedMs: elapsedMs }
}

/** Records the date that an event carries. */
export const datedBy = ({ dateMs }: { readonly dateMs?: number }, clock: number): Pick<RoomState, "dated"> =>
  dateMs === undefined ? {} : { dated: { dateMs, clock } }

const withTime = (state: Applying, change: Partial<RoomTime>): Applying => ({
  ...state,
  time: { ...state.time!, ...change }
})

const passed = (state: Applying, ms: number, isDeadlineHeld: boolean): Applying => {
  const { deadlineMs, elapsedMs } = state.time!
  return withTime(state, {
    elapsedMs: elapsedMs + ms,
    deadlineMs: isDeadlineHeld && deadlineMs !== null ? deadlineMs + ms : deadlineMs
  })
}

/** Time never runs backwards, even if the new host's clock is behind the old one's. */
const skipped = (rules: AnyRules, before: Applying, { atMs, outages }: EventOf<"timed">): Applying => {
  const state = outages === undefined ? before : postponed(rules, before, outages, atMs)
  const { elapsedMs, originMs } = state.time!
  if (originMs === null) return withTime(state, { originMs: atMs - elapsedMs })
  const sleptMs = Math.round(atMs - originMs - elapsedMs)
  if (sleptMs <= 0) return state
  const next = passed(state, sleptMs, Pauses.holdsDeadline(state))
  return !rules.has.onWake || isFinished(state) || (state.match !== null && state.match.stage !== "playing")
    ? next
    : unlessOver(rules, afterCall(rules, next, "onWake", sleptMs))
}

/** Lets the event's time pass. Call it before the rules' commands are carried out. */
export const advanced = (rules: AnyRules, before: RoomState, state: Applying, event: Event): Applying => {
  if (event._tag === "timed") return skipped(rules, state, event)
  const ticks = ticksOf(event)
  return ticks === 0 ? state : passed(state, ticks * 1_000 / rules.tickRate, Pauses.holdsDeadline(before))
}

const hasEnded = ({ match: before }: RoomState, { match }: RoomState): boolean =>
  before !== null && isOn(before) && !isOn(match!)

/** `ctx.end` has cancelled the match's timers, so any that run are the lobby's. */
const hasResult = ({ game }: RoomState): boolean => isEnvelope(game) && game.result !== null

/** Sums of tick periods are inexact. */
export const dueMarginMs = 0.01

export const isDue = ({ deadlineMs, elapsedMs }: RoomTime): boolean =>
  deadlineMs !== null && deadlineMs <= elapsedMs + dueMarginMs

/** Runs the timers if the event has brought their time. */
export const fired = (rules: AnyRules, before: RoomState, state: RoomState, { _tag }: Event): Applying => {
  if (!isDue(state.time!) || (_tag !== "tick" && _tag !== "idled" && _tag !== "timed")) return state
  if (hasEnded(before, state)) return state
  const next = withResult(withTime(state, { deadlineMs: null }), callPublicly(rules, state, ["timers"]))
  const done = isInLobby(state) ? withOptions(rules, next) : unlessOver(rules, next)
  if (typeof done === "string") throw new TypeError(done)
  return done
}

/** A room wakes a little early and loses its seats just before it ends, and right clocks differ a little too. */
export const marginOf = (spanMs: number): number => Math.min(10_000, spanMs / 2)

const isBackendChange = (event: Event): boolean =>
  event._tag === "commanded" || event._tag === "removed" || event._tag === "finished" ||
  (event._tag === "resumed" && event.repair !== undefined)

/**
 * The copy of an expired room dates from before the margin. A backend's change therefore postpones the end of the room
 * and its seats until it is two margins away, so that the copy includes the change.
 */
export const prolonged = ({ lifetime }: AnyRules, state: Applying, event: Event): Applying => {
  if (lifetime === undefined || state.time === undefined || !isBackendChange(event)) return state
  const { away, elapsedMs, usedMs } = state.time
  const byMs = elapsedMs + 2 * marginOf(lifetime.roomMs) - usedMs - lifetime.roomMs
  return byMs <= 0 ? state : withTime(state, {
    usedMs: usedMs + byMs,
    away: away.map(([seat, sinceMs]) => [seat, Math.min(elapsedMs, sinceMs + byMs)])
  })
}

/** Records who is present once the event is complete. Skipped time is no use, whatever the stored seats claim. */
export const recorded = (before: RoomState, state: RoomState, { _tag }: Event): RoomState => {
  const time = state.time!
  const absent = state.seats.filter(({ awaySince }) => awaySince !== null)
  const isUsed = absent.length < state.seats.length && _tag !== "timed" && _tag !== "away"
  return withTime(state, {
    usedMs: isUsed ? time.elapsedMs : time.usedMs,
    deadlineMs: hasEnded(before, state) && !hasResult(state) ? null : time.deadlineMs,
    away: absent.map(({ seat }, at) =>
      time.away[at]?.[0] === seat ? time.away[at] : time.away.find(([one]) => one === seat) ?? [seat, time.elapsedMs]
    )
  })
}
