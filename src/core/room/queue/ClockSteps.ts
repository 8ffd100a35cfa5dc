/**
 * The dates in the main room's lists come from the nodes' clocks. Once a clock has been set back they lie in the future, and
 * would hold seats and players for as long as the step. They then move back together, which keeps their order.
 */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { Queue } from "../../../protocol/Queue.ts"
import { reservedForMs } from "../QuickMatch.ts"
import { skewMs } from "./Lineups.ts"

/** The time of the latest request that has left a date. */
const latestMs = ({ fillings = [], queue }: RoomState): number => {
  let latest = 0
  for (const list of [fillings, queue?.waiting ?? [], queue?.leases ?? []]) {
    for (const { untilMs } of list) latest = Math.max(latest, untilMs - reservedForMs)
  }
  for (const { lineup } of queue?.pairings ?? []) latest = Math.max(latest, lineup.atMs)
  return latest
}

export const isAhead = (state: RoomState, atMs: number): boolean => latestMs(state) > atMs + skewMs

export const setBack = (state: RoomState, atMs: number): RoomState => {
  const stepMs = Math.max(0, latestMs(state) - atMs)
  const past = (dateMs: number): number => dateMs > atMs ? Math.max(0, dateMs - stepMs) : dateMs
  const expiring = <One extends { readonly untilMs: number }>(one: One): One => (
    { ...one, untilMs: past(one.untilMs - reservedForMs) + reservedForMs }
  )
  const waiting = <One extends { readonly sinceMs?: number }>(one: One): One =>
    one.sinceMs === undefined ? one : { ...one, sinceMs: past(one.sinceMs) }
  const { fillings, queue } = state
  const moved: Queue | undefined = queue && {
    waiting: queue.waiting.map((one) => ({ ...waiting(expiring(one)), parties: one.parties.map(waiting) })),
    pairings: queue.pairings.map(({ lineup, ...one }) => (
      { ...one, lineup: { ...lineup, atMs: past(lineup.atMs), parties: lineup.parties.map(waiting) } }
    )),
    ...queue.leases && { leases: queue.leases.map(expiring) }
  }
  return {
    ...state,
    ...fillings && { fillings: fillings.map((one) => ({ ...expiring(one), reserved: one.reserved.map(expiring) })) },
    ...moved && { queue: moved }
  }
}
