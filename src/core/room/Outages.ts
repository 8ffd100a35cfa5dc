/**
 * Gives timers back the time in which nobody could play. A timer that is due during an outage, or soon after it, is postponed
 * by the outage's length, but not beyond `returnMs` after its end. Later timers stay as they are, so the order does too.
 */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { Outages } from "../../protocol/RoomTime.ts"
import type { Envelope, Timer } from "../../protocol/RuleEnvelope.ts"
import { timersIn } from "./context/RoomFacts.ts"
import { holdsDeadline } from "./Pauses.ts"

/** Players need at most this long to return after an outage. */
export const returnMs = 120_000

/** A shorter interruption counts as no outage. */
export const outageMinMs = 1_000

/** The most by which one timer is ever postponed. */
export const grantedMaxMs = 7 * 24 * 60 * 60 * 1_000

const afterOutage = (timer: Timer, fromMs: number, untilMs: number): Timer => {
  const { atMs, grantedMs = 0, keepsDate } = timer
  const byMs = Math.floor(Math.min(untilMs - fromMs, untilMs + returnMs - atMs, grantedMaxMs - grantedMs))
  return keepsDate || atMs < fromMs || byMs <= 0 ? timer : { ...timer, atMs: atMs + byMs, grantedMs: grantedMs + byMs }
}

/** Only what lies between the room's own time and `nowMs` counts. The state keeps its identity if no timer is affected. */
export const postponed = <State extends RoomState>(state: State, outages: Outages, nowMs: number): State => {
  const { time } = state
  if (time?.originMs == null || time.deadlineMs === null || holdsDeadline(state)) return state
  const before = timersIn(state)
  let timers = before
  let countedMs = time.elapsedMs
  for (const [from, until] of outages) {
    const fromMs = Math.max(countedMs, from - time.originMs)
    const untilMs = Math.min(nowMs, until) - time.originMs
    if (untilMs - fromMs < outageMinMs) continue
    timers = timers.map((timer) => afterOutage(timer, fromMs, untilMs))
    countedMs = untilMs
  }
  if (timers.every((timer, at) => timer === before[at])) return state
  const sorted = [...timers].sort((a, b) => a.atMs - b.atMs)
  return {
    ...state,
    time: { ...time, deadlineMs: sorted[0]!.atMs },
    game: { ...state.game as Envelope, timers: sorted }
  }
}
