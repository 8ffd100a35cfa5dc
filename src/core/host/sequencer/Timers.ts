/**
 * When an idle room next needs an event. Every timer that counts a room's ticks or its time has to be listed here.
 *
 * Skipped ticks die with their host. A timer that no other host could restore from its own clock therefore has its
 * progress logged now and then.
 */
import { returnMs } from "../../room/Outages.ts"
import * as Pauses from "../../room/Pauses.ts"
import type { AnyRules, RoomState } from "../../room/Room.ts"
import { dueMarginMs } from "../../room/RoomTime.ts"
import { developmentOf } from "../faults/Development.ts"
import { stalledSeconds } from "../WaitingRooms.ts"
import { hasPlayers, roomEndMs, seatEndMs } from "./Lifecycle.ts"
import { lookAfterMs } from "./Sleep.ts"

/** A period that began at the tick `since`. */
export interface Period {
  readonly since: number
  readonly ms: number
}

const progressEveryMs = (periodMs: number): number => Math.max(5_000, periodMs / 10)

/** A node keeps no record of its uptime, so after a crash it counts the outage from the room's last event. */
export const progressBeforeDeadlineMs = 2_000

const nearDeadlineMs = (state: RoomState): number => {
  const { deadlineMs = null, elapsedMs = 0 } = state.time ?? {}
  if (deadlineMs === null || Pauses.holdsDeadline(state) || !hasPlayers(state)) return Infinity
  return Math.max(progressBeforeDeadlineMs, deadlineMs - elapsedMs - returnMs)
}

/** Clients show the whole seconds that are left. */
const countdownTicks = ({ tickRate }: AnyRules, { clock, match }: RoomState): number =>
  match?.until == null ? Infinity : Math.max(0, match.until - clock - 1) % tickRate + 1

/** After a crash, a lifetime runs from the last event, and a room's listing would be overdue (see `Sleep.wakeAtMs`). */
const presenceMs = ({ has, lifetime }: AnyRules, state: RoomState): number =>
  hasPlayers(state) || Pauses.holdsDeadline(state) || has.onWake
    ? Math.min(lookAfterMs, Math.max(1_000, (lifetime?.roomMs ?? Infinity) / 10))
    : Infinity

/** The milliseconds that are left of each timer in the room's record of time. */
const leftMs = (rules: AnyRules, state: RoomState): ReadonlyArray<number> => {
  if (state.time === undefined) return []
  const { deadlineMs, elapsedMs } = state.time
  return [
    deadlineMs === null || Pauses.holdsDeadline(state) ? Infinity : Math.max(1, deadlineMs - elapsedMs - dueMarginMs),
    // A dev node's inspector counts the deadline down.
    deadlineMs !== null && developmentOf(rules) !== undefined ? 1_000 : Infinity,
    roomEndMs(rules, state) - elapsedMs,
    presenceMs(rules, state),
    ...state.seats.map(({ seat }) => seatEndMs(rules, state, seat) - elapsedMs),
    ...Pauses.allowancesLeftMs(rules, state).map((ms) => Math.min(ms, progressEveryMs(ms)))
  ]
}

/** See `WaitingRooms.isStalled`. */
const lobbyPeriods = ({ lifetime }: AnyRules, { match, seats }: RoomState): ReadonlyArray<Period> =>
  lifetime === undefined || match === null
    ? []
    : seats.flatMap(({ awaySince }) => awaySince === null ? [] : { since: awaySince, ms: 1_000 * stalledSeconds })

/** How many ticks after this state the next one has to be logged, or infinity. `absences` are those that may end a seat. */
export const dueInTicks = (
  rules: AnyRules,
  state: RoomState,
  absences: ReadonlyArray<Period>,
  logsProgress = false
): number => {
  if (state.suspended !== undefined) return Infinity
  const tickMs = 1_000 / rules.tickRate
  const timers = [
    countdownTicks(rules, state),
    logsProgress ? Math.ceil(nearDeadlineMs(state) / tickMs) : Infinity,
    ...leftMs(rules, state).map((ms) => Math.ceil(ms / tickMs)),
    ...[...absences, ...lobbyPeriods(rules, state)].map(({ ms, since }) =>
      Math.min(since + Math.round(ms / tickMs) - state.clock, Math.ceil(progressEveryMs(ms) / tickMs))
    )
  ]
  return Math.min(...timers.filter((ticks) => ticks > 0))
}
