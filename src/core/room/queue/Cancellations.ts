/**
 * A player may cancel a search until their client has the countdown, and by then the room may be in it. Hands are visible from
 * the countdown on, so the client's word counts only for as long as that view can have been on its way.
 */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { around } from "../Applying.ts"
import * as Match from "../Match.ts"
import * as Results from "../results/Results.ts"
import type { AnyRules } from "../Rules.ts"

const slackMs = 500
const roundTripMsMax = 1_500

/** How long after the start of the countdown a client can have cancelled without having seen it. */
export const graceMsOf = (isSent: boolean, roundTripMs: number | null): number =>
  isSent ? slackMs + Math.ceil(Math.min(roundTripMs ?? Infinity, roundTripMsMax)) : 1_000 * Match.countdownSeconds

export const matters = ({ tickRate }: AnyRules, state: RoomState, seat: SeatId, graceMs: number): boolean => {
  const { began, clock, lineup, match, roster, seats, suspended } = state
  if (lineup === undefined || roster === undefined || match === null || suspended !== undefined) return false
  if (lineup.isDisbanded) return match.ready.includes(seat)
  if (!seats.some((one) => one.seat === seat)) return false
  // The countdown may have begun at the very end of a tick.
  const isInTime = lineup.begunAt !== undefined && (clock - lineup.begunAt - 1) * 1_000 / tickRate <= graceMs
  return match.round === 0 || (match.round === 1 && Match.isOn(match) && began?.play == null && isInTime)
}

/** The lineup is disbanded, a match that has begun is void, and the other players continue their search from this room. */
export const cancelled = (rules: AnyRules, before: RoomState, seat: SeatId, graceMs: number): RoomState => {
  if (!matters(rules, before, seat, graceMs)) return before
  const state = { ...before, lineup: { ...before.lineup!, isDisbanded: true as const } }
  const match = before.match!
  if (!Match.isOn(match)) return { ...state, match: Match.away(match, seat, around(rules, state)) }
  const ending = { named: null, finished: [], scores: undefined, shownScores: undefined, isVoid: true }
  const result = Results.resultOf(Results.participantsIn(state), {
    options: state.options,
    round: 1,
    skills: undefined
  }, ending)
  return {
    ...Results.recorded(state, result),
    lineup: { ...state.lineup, isCancelled: true },
    match: { ...Match.over(match), ready: around(rules, state).present.filter((one) => one !== seat) }
  }
}
