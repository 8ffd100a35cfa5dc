/**
 * A pause keeps every player from acting, so the deadline waits for it. A player could then stop their own clock by going
 * offline, so each seat has an allowance of pauses in a match. Once that is spent, the match continues without the player.
 *
 * Earlier releases let the deadline run. All this therefore applies only while the room's time has `pauses`, which its
 * host turns on and off in the log.
 */
import type { Event, RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { RoomTime } from "../../protocol/RoomTime.ts"
import { type Applying, around } from "./Applying.ts"
import * as Match from "./Match.ts"
import type { AnyRules } from "./Rules.ts"
import { ticksOf } from "./Stepless.ts"

const usualAllowanceMs = 30_000

/** Whether the game has both pauses and deadlines. */
export const areCounted = ({ has, match }: AnyRules): boolean =>
  match !== undefined && match.pauseWhenAway && has.timers

export const switched = ({ pauses = [], ...time }: RoomTime, isOn: boolean): RoomTime =>
  isOn ? { ...time, pauses } : time

const spentMs = (time: RoomTime, seat: SeatId): number => time.pauses?.find(([one]) => one === seat)?.[1] ?? 0

/** Whether this player's absence pauses the match. */
export const mayPause = ({ match }: AnyRules, { time }: RoomState, seat: SeatId): boolean =>
  match?.pauseWhenAway !== false &&
  (time?.pauses === undefined || spentMs(time, seat) < (match?.pauseAllowanceMs ?? usualAllowanceMs))

const isPaused = ({ match }: RoomState): boolean => match?.stage === "frozen" || match?.stage === "resuming"

export const holdsDeadline = (state: RoomState): boolean => state.time?.pauses !== undefined && isPaused(state)

/** The seats that pay for each tick. Nobody does if all are away, which suggests an outage. */
const payers = ({ match, seats }: RoomState): ReadonlyArray<SeatId> => {
  const isOutage = match!.awaited.length > 1 && seats.every(({ awaySince }) => awaySince !== null)
  return isOutage ? [] : match!.awaited
}

/** What is left of each allowance that is being spent. */
export const allowancesLeftMs = ({ match }: AnyRules, state: RoomState): ReadonlyArray<number> =>
  state.time?.pauses === undefined || state.match?.stage !== "frozen"
    ? []
    : payers(state).map((seat) => (match?.pauseAllowanceMs ?? usualAllowanceMs) - spentMs(state.time!, seat))

/** What the event costs a seat while the match is frozen. The countdown after a pause is paid for in advance. */
const costMs = (rules: AnyRules, state: RoomState, event: Event, seat: SeatId): number => {
  if (event._tag === "away") return event.seat === seat ? 1_000 * Match.resumeSeconds : 0
  return payers(state).includes(seat) ? ticksOf(event) * 1_000 / rules.tickRate : 0
}

/** Charges the absent players for the event, and ends a pause that none of them can afford. */
export const charged = (rules: AnyRules, before: RoomState, state: Applying, event: Event): Applying => {
  const { match, time } = state
  if (time?.pauses === undefined || match === null) return state
  if (match.round !== before.match!.round) return { ...state, time: { ...time, pauses: [] } }
  if (match.stage !== "frozen") return state
  const pauses = match.players.map((seat) => [seat, spentMs(time, seat) + costMs(rules, state, event, seat)] as const)
  const next = { ...state, time: { ...time, pauses } }
  return match.awaited.some((seat) => mayPause(rules, next, seat))
    ? next
    : { ...next, match: Match.resuming(match, around(rules, next)) }
}
