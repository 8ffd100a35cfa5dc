/** Gives a room its time back after nobody could play it: it was in a backup, or closed by an older build. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import { returnMs } from "./Outages.ts"
import { holdsDeadline } from "./Pauses.ts"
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
 * Renews a room that has not run since it became available again at `sinceMs`, and returns any other as it is. No time passes
 * in a suspended or stranded room anyway.
 */
export const renewed = (state: RoomState, sinceMs: number, nowMs: number): RoomState => {
  const { originMs = null, elapsedMs = 0 } = state.time ?? {}
  const isFrozen = !phaseOf(state).isSound
  if (originMs === null || isFrozen || originMs + elapsedMs >= sinceMs || sinceMs > nowMs) return state
  const time = withNewLifetime(state, sinceMs).time!
  const isOverdue = time.deadlineMs !== null && originMs + time.deadlineMs < sinceMs + returnMs && !holdsDeadline(state)
  return { ...state, time: isOverdue ? { ...time, deadlineMs: nowMs + returnMs - originMs } : time }
}

/** When the rooms above a version became available again. */
export interface Return {
  readonly atMs: number
  readonly above: number
}

export const returnedAtMs = (returned: Return | undefined, version: number): number =>
  returned !== undefined && version > returned.above ? returned.atMs : 0
