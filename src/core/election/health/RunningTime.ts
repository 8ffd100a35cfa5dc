/**
 * A monotonic clock, in milliseconds, that advances only while the node runs. The node wakes periodically, and each
 * interval counts for at most `countedMs`. A node that is starved of CPU thus judges its peers only by the time in
 * which it could have heard them.
 */
export class RunningTime {
  private ran = 0
  private ranAtWake = 0

  /** `wokeAt` and every `now` come from a monotonic clock. */
  constructor(private wokeAt: number, public countedMs: number) {}

  /** The node's total running time at `now`. */
  at(now: number): number {
    this.ran = Math.max(this.ran, this.ranAtWake + Math.min(now - this.wokeAt, this.countedMs))
    return this.ran
  }

  /** Records a wake-up. Pass false for `counts` if no message could have arrived since the last one. */
  wake(now: number, counts: boolean): void {
    if (counts) this.ranAtWake = this.at(now)
    this.wokeAt = now
  }
}
