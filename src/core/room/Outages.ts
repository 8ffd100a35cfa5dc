/**
 * Gives timers back the time in which nobody could play. A timer that is due during an outage, or soon after it, is postponed
 * by the outage's length, but not beyond `returnMs` after its end. Later timers stay as they are, so the order does too.
 */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { Outages } from "../../protocol/RoomTime.ts"
import type { Envelope, Timer } from "../../protocol/RuleEnvelope.ts"
import { timersIn } from "./context/RoomFacts.ts"
import { holdsDeadline } from "./Pauses.ts"
import type { AnyRules } from "./Rules.ts"

/** Players need at most this long to return after an outage. */
export const returnMs = 120_000

/** A shorter interruption counts as no outage. */
export const outageMinMs = 1_000

/** The most by which one timer is ever postponed. */
export const grantedMaxMs = 7 * 24 * 60 * 60 * 1_000

export type TimerRules = Pick<AnyRules, "datedTimers">

const keepsDate = ({ datedTimers }: TimerRules, timer: Timer): boolean =>
  timer.keepsDate === true || datedTimers.includes(timer.name)

/** Passes each timer that may be postponed through `delay`. The state keeps its identity if that changes none. */
const withDelays = <State extends RoomState>(
  rules: TimerRules,
  state: State,
  delay: (timer: Timer) => Timer
): State => {
  const { time } = state
  if (time?.deadlineMs == null || holdsDeadline(state)) return state
  const before = timersIn(state)
  const timers = before.map((timer) => keepsDate(rules, timer) ? timer : delay(timer))
  if (timers.every((timer, at) => timer === before[at])) return state
  const sorted = timers.sort((a, b) => a.atMs - b.atMs)
  return {
    ...state,
    time: { ...time, deadlineMs: sorted[0]!.atMs },
    game: { ...state.game as Envelope, timers: sorted }
  }
}

const afterOutage = (timer: Timer, [fromMs, untilMs]: readonly [number, number]): Timer => {
  const { atMs, grantedMs = 0 } = timer
  const byMs = Math.floor(Math.min(untilMs - fromMs, untilMs + returnMs - atMs, grantedMaxMs - grantedMs))
  return atMs < fromMs || byMs <= 0 ? timer : { ...timer, atMs: atMs + byMs, grantedMs: grantedMs + byMs }
}

/** Only what lies between the room's own time and `nowMs` counts. The state keeps its identity if no timer is affected. */
export const postponed = <State extends RoomState>(
  rules: TimerRules,
  state: State,
  outages: Outages,
  nowMs: number
): State => {
  const { time } = state
  if (time?.originMs == null) return state
  const spans: Array<readonly [number, number]> = []
  let countedMs = time.elapsedMs
  for (const [from, until] of outages) {
    const fromMs = Math.max(countedMs, from - time.originMs)
    const untilMs = Math.min(nowMs, until) - time.originMs
    if (untilMs - fromMs < outageMinMs) continue
    spans.push([fromMs, untilMs])
    countedMs = untilMs
  }
  return withDelays(rules, state, (timer) => spans.reduce(afterOutage, timer))
}

/**
 * The room after an outage that has ended at `sinceMs`, and in which the players have lost their servers altogether. However
 * short or long it was, they get all of `returnMs` from `nowMs` on if a timer would have run before they could be back.
 */
export const postponedUntilReturn = (
  rules: TimerRules,
  state: RoomState,
  sinceMs: number,
  nowMs: number
): RoomState => {
  const originMs = state.time?.originMs
  if (originMs == null) return state
  const first = timersIn(state).find((timer) => !keepsDate(rules, timer))
  if (first === undefined || originMs + first.atMs >= sinceMs + returnMs) return state
  const atMs = nowMs + returnMs - originMs
  return withDelays(
    rules,
    state,
    (timer) =>
      timer.atMs >= atMs ? timer : { ...timer, atMs, grantedMs: (timer.grantedMs ?? 0) + Math.floor(atMs - timer.atMs) }
  )
}
