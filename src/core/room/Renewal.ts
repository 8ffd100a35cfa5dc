/** Gives a room its time back after nobody could play it: it was in a backup, or closed by an older build. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { postponedUntilReturn, type TimerRules } from "./Outages.ts"
import { phaseOf } from "./Phase.ts"
import { shifted } from "./Suspended.ts"

/** The lifetimes of the room and its seats begin again at `atMs`, or an old copy would expire at once. */
export const withNewLifetime = (state: RoomState, atMs: number): RoomState => {
  const { seats, suspended } = state
  const time = state.time && shifted(state.time, Math.max(0, atMs - (suspended?.atMs ?? atMs)))
  const usedMs = Math.max(time?.elapsedMs ?? 0, atMs - (time?.originMs ?? atMs))
  return {
    ...state,
    ...(suspended && { suspended: { ...suspended, atMs } }),
    ...(time && { time: { ...time, usedMs, away: seats.map(({ seat }) => [seat, usedMs] as const) } })
  }
}

/**
 * Renews a room that has become available again at `sinceMs`, and that runs from `nowMs` on. No time passes in a suspended or
 * stranded room anyway.
 */
export const renewed = (rules: TimerRules, state: RoomState, sinceMs: number, nowMs: number): RoomState =>
  state.time?.originMs == null || !phaseOf(state).isSound
    ? state
    : postponedUntilReturn(rules, withNewLifetime(state, sinceMs), sinceMs, nowMs)

/** Returns a room that has run since `sinceMs` as it is, and renews any other. */
export const renewedOnce = (rules: TimerRules, state: RoomState, sinceMs: number, nowMs: number): RoomState => {
  const { originMs = null, elapsedMs = 0 } = state.time ?? {}
  const isDue = originMs !== null && originMs + elapsedMs < sinceMs && sinceMs <= nowMs
  return isDue ? renewed(rules, state, sinceMs, nowMs) : state
}

/** When the rooms above a version became available again. */
export interface Return {
  readonly atMs: number
  readonly above: number
}

export const returnedAtMs = (returned: Return | undefined, version: number): number =>
  returned !== undefined && version > returned.above ? returned.atMs : 0
