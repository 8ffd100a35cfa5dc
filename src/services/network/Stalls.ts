/**
 * Detects when this node itself was paused, for example by a stopped process, a sleeping laptop or an overloaded
 * machine. After a stall the node must not trust its view of the cluster, or suspect peers for their silence during it.
 */
import { Context, type Effect, type Stream } from "effect"

export interface StallsService {
  /**
   * Emits the length of each stall in milliseconds, as soon as the node runs again. It uses the larger of the monotonic
   * and wall-clock gaps, because the monotonic clock stops while a machine sleeps.
   */
  readonly changes: Stream.Stream<number>
  /**
   * When the last stall ended, in monotonic milliseconds, or -Infinity. It first checks for a stall that has not been
   * detected yet, so the result is safe to act on.
   */
  readonly lastEnd: Effect.Effect<number>
  /**
   * The milliseconds during which this node was running and able to reach its peers. Timeouts for peers use this clock,
   * so they stretch on a slow node and do not advance during a stall.
   */
  readonly ranMs: () => number
  /** Waits until `ranMs` has advanced by `ms`. */
  readonly run: (ms: number) => Effect.Effect<void>
  /**
   * Lets the detector sleep whenever `rest` returns a wait, which lasts at most `restMs`. It then misses shorter stalls, which
   * matter only to peers.
   */
  readonly restWith: (restMs: number, rest: () => Effect.Effect<void> | null) => void
}

export class Stalls extends Context.Tag("hostless/Stalls")<Stalls, StallsService>() {}
