/**
 * Applies events to a suspended room. No rule runs and no time passes, but players come and go, and effects are settled.
 * The rules hear of that when the room resumes.
 */
import type { Event, EventOf, RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { Clock, SeatId } from "../../protocol/Ids.ts"
import type { RoomTime } from "../../protocol/RoomTime.ts"
import type { Attempt, Suspension } from "../../protocol/Suspension.ts"
import { unlessOver } from "./Actions.ts"
import { withoutSeat } from "./Announcing.ts"
import { afterCall, type Applying } from "./Applying.ts"
import { idsOf, withCall, withFormer } from "./BackendRecord.ts"
import * as Match from "./Match.ts"
import * as Players from "./Players.ts"
import * as Results from "./results/Results.ts"
import type { AnyRules } from "./Rules.ts"
import { restartRounds } from "./Seeds.ts"
import { gameBegun } from "./Turns.ts"

export const attemptOf = ({ restarts = 0, seed }: RoomState): Attempt => ({ seed, restarts })

export const isAttempt = (state: RoomState, { restarts, seed }: Attempt): boolean =>
  state.seed === seed && (state.restarts ?? 0) === restarts

const absentIn = ({ seats }: RoomState): ReadonlyArray<SeatId> =>
  seats.flatMap(({ awaySince, seat }) => awaySince === null ? [] : seat)

/** In a room that is suspended already, this only replaces the cause. */
export const begun = (
  { retried: _retried, ...state }: RoomState,
  { atMs, loopsIn, recording, rule }: EventOf<"suspended">
): RoomState => {
  const record = state.suspended ?? { atMs, clock: state.clock, absent: absentIn(state), leavers: [], answers: [] }
  return {
    ...state,
    suspended: { ...record, rule, ...(loopsIn !== undefined && { loopsIn }), ...(recording && { recording }) }
  }
}

/** The room after an event that would have called the rules for a player, or null for any other event. */
export const deferred = (state: RoomState, suspended: Suspension, event: Event): RoomState | null => {
  switch (event._tag) {
    case "away":
    case "left":
    case "back": {
      const { _tag, seat } = event
      if (!state.seats.some((record) => record.seat === seat)) return state
      const seats = state.seats.map((record) =>
        record.seat !== seat
          ? record
          : _tag === "back"
          ? Players.returned(record, event)
          : { ...record, awaySince: record.awaySince ?? state.clock }
      )
      const others = suspended.leavers.filter((one) => one !== seat)
      const leavers = _tag === "away" ? suspended.leavers : _tag === "left" ? [...others, seat] : others
      return { ...state, seats, suspended: { ...suspended, leavers } }
    }
    case "moderated":
      return needsRules(event.measure) ? state : null
    case "seated":
    case "adopted":
    case "acted":
    case "substituted":
    case "abandoned":
      return state
    default:
      return null
  }
}

export const needsRules = ({ _tag }: EventOf<"moderated">["measure"]): boolean => _tag === "mute" || _tag === "remove"

/** Nobody could play during the suspension, so every period that was running is extended by its length. */
export const shifted = (time: RoomTime, byMs: number): RoomTime => ({
  ...time,
  elapsedMs: time.elapsedMs + byMs,
  usedMs: time.usedMs + byMs,
  deadlineMs: time.deadlineMs === null ? null : time.deadlineMs + byMs,
  away: time.away.map(([seat, sinceMs]) => [seat, sinceMs + byMs])
})

const lifted = ({ suspended, ...state }: RoomState, atMs: number): RoomState => {
  if (suspended === undefined) return state
  const { clock, match, seats, time } = state
  return {
    ...state,
    seats: seats.map((record) => record.awaySince === null ? record : { ...record, awaySince: clock }),
    match: match?.until == null ? match : { ...match, until: match.until + clock - suspended.clock as Clock },
    ...(time && { time: shifted(time, Math.max(0, atMs - suspended.atMs)) })
  }
}

export const resumed = (rules: AnyRules, before: RoomState, { atMs, repair }: EventOf<"resumed">): Applying => {
  if (before.suspended === undefined) return before
  const { absent, answers, leavers, recording } = before.suspended
  const retried = recording && { retried: { recording, clock: before.clock } }
  let state: Applying = lifted(
    repair ? withCall({ ...before, game: repair.game }, repair.call) : { ...before, ...retried },
    atMs
  )
  for (const { answer, effect } of rules.has.onAnswer ? answers : []) {
    state = unlessOver(rules, afterCall(rules, state, "onAnswer", effect, answer))
  }
  for (const { awaySince, node, seat } of before.seats) {
    if (leavers.includes(seat)) state = Players.left(rules, state, seat)
    else if (awaySince !== null && !absent.includes(seat)) state = Players.away(rules, state, seat)
    else if (awaySince === null && absent.includes(seat)) {
      state = Players.back(rules, state, { _tag: "back", seq: state.seq, seat, node })
    }
  }
  return state
}

/** Gives up the game's state. The players keep their seats in a new game, or in the lobby. */
export const restarted = (rules: AnyRules, before: RoomState, { atMs }: EventOf<"restarted">): Applying => {
  const leavers = before.suspended?.leavers ?? []
  const room = Results.reset(leavers.reduce(withoutSeat, lifted(before, atMs)), before.match === null)
  const { match, options, outbox, time } = room
  const restarts = (room.restarts ?? 0) + 1
  const fresh: Applying = {
    ...withFormer(room, idsOf(room.seats.filter(({ seat }) => leavers.includes(seat)))),
    restarts,
    seats: room.seats.filter(({ seat }) => !leavers.includes(seat)),
    match: match && { ...Match.opened, round: match.round, ballot: match.ballot },
    ...(time && { time: { ...time, deadlineMs: null } }),
    // The new game must not get the answers to the old one's effects.
    ...(outbox
      && {
        outbox: { ...outbox, leavers: [], pending: outbox.pending.map((one) => ({ ...one, round: restartRounds })) }
      }),
    game: Players.initialGame(rules, { ...room, game: undefined }, options, restartRounds + restarts)
  }
  if (match !== null) return fresh
  const joined = fresh.seats.reduce(
    (state, { seat }) => Players.joining(rules, state, seat),
    Players.setUp(rules, { ...fresh, ...gameBegun(fresh) })
  )
  return absentIn(fresh).reduce((state, seat) => Players.away(rules, state, seat), joined)
}
