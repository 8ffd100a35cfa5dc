/**
 * Lag compensation. A player sees their paddle turn at once, but the move may reach the host several ticks later than their
 * client predicted. The host's paddle then arrives late, or overshoots, and misses a ball that the player saw it hit.
 *
 * A miss therefore stays open for `ticks` ticks. It becomes a hit if, within `ticks` before or after it, the paddle both
 * changed direction and covered the spot where the ball passed. A paddle that nobody steered gets no help.
 */
import { Record } from "effect"
import type { Flight } from "./Ball.ts"
import { along, guardsOf, pongRules, reach } from "./Board.ts"
import type { PongLate, PongView } from "./Schemas.ts"

type Paddles = PongView["paddles"]

/** The `lagMs` of rooms on the internet. It covers a round trip of 100 ms with jitter. */
export const internetLagMs = 150

export const initial = (lagMs: number): PongLate => ({
  ticks: Math.ceil(lagMs * pongRules.tickRate / 1_000),
  trails: {},
  miss: null
})

/** Adds a tick in which the paddles moved from `before` to `after`. */
const trailsAfter = ({ ticks, trails }: PongLate, before: Paddles, after: Paddles): PongLate["trails"] =>
  Record.map(after, ({ at, move }, seat) => ({
    at: [...trails[seat]?.at.slice(-ticks) ?? [], at],
    turned: move === before[seat].move ? Math.max(0, (trails[seat]?.turned ?? 0) - 1) : ticks
  }))

export interface Review {
  readonly late: PongLate
  /** The miss that has turned out to be a hit. */
  readonly hit: NonNullable<PongLate["miss"]> & { readonly at: number } | null
}

/** Reviews a tick that led from `before` to `after`, and in which the ball may have passed a paddle. */
export const review = (late: PongLate, before: PongView, after: PongView, passed: Flight["miss"]): Review => {
  const trails = trailsAfter(late, before.paddles, after.paddles)
  const closed: Review = { late: { ...late, trails, miss: null }, hit: null }
  const isOpen = late.miss !== null && before.phase === "playing" && after.rally === before.rally
  const open = isOpen
    ? { ...late.miss, age: late.miss.age + 1 }
    : passed && { ...passed, age: 0, at: null, hasTurned: false }
  const guard = open && guardsOf(after.paddles)[open.side]
  if (open === null || guard === null) return closed
  const trail = trails[guard.seat]
  const at = open.at ?? trail.at.findLast((one) => Math.abs(along(open.side, open.ball) - one) <= reach) ?? null
  const hasTurned = trail.turned > 0 || open.hasTurned
  if (at !== null && hasTurned) return { ...closed, hit: { ...open, at } }
  return open.age < late.ticks ? { late: { ...late, trails, miss: { ...open, at, hasTurned } }, hit: null } : closed
}
