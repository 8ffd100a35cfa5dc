/**
 * Picks the moment for a planned move. The move misses no tick only if both runners answer within a fraction of one, and
 * a runner that has just started is often slower. So an owner waits, for a limited time, until its steps have been
 * acknowledged promptly for a while. Times are monotonic milliseconds.
 */

/** A step is late if it waits for more than this share of a tick. */
const lateShare = 0.4
/** How long no step must have been late. */
const calmMs = 100
/** How long all moves after one change in the cluster may wait in total. */
export const waitMsMax = 4_000

export class MoveTiming {
  private lateAtMs = -Infinity
  private waitedMs = 0

  constructor(private readonly periodMs: number) {}

  /** Records that a step was acknowledged `ageMs` after it was ordered. */
  acknowledged(ageMs: number, nowMs: number): void {
    if (ageMs > lateShare * this.periodMs) this.lateAtMs = nowMs
  }

  /** Whether to move rooms now. If not, the caller asks again after `againMs`. */
  mayMove(nowMs: number, againMs: number): boolean {
    if (nowMs - this.lateAtMs >= calmMs || this.waitedMs >= waitMsMax) return true
    this.waitedMs += againMs
    return false
  }

  /** Call when all shards are in place. */
  settled(): void {
    this.waitedMs = 0
  }
}
