/**
 * Limits the time that a frame spends in the rules. If a device cannot re-simulate the whole lead in that time, the picture
 * lags behind the input clock by the difference. The player's inputs then show later, but no frame is dropped.
 */

/** The lag changes by at most this share of the time that passes, so that the game only seems slower or faster. */
const paceChangeMax = 0.25

export class Budget {
  /** The cost of a tick in the latest frames. Their median ignores a garbage collection and a cold start. */
  private costsMs: ReadonlyArray<number> = [0, 0, 0, 0, 0]
  private ticksPerFrame = Infinity
  private lagTicks = 0

  constructor(private readonly frameMsMax: number) {}

  /** Records what a frame has spent on computing ticks. */
  spent(ms: number, ticks: number): void {
    if (ticks === 0) return
    this.costsMs = [...this.costsMs.slice(1), ms / ticks]
    this.ticksPerFrame = Math.max(1, Math.floor(this.frameMsMax / [...this.costsMs].sort((a, b) => a - b)[2]!) || 1)
  }

  /**
   * The time to draw instead of `time`. `known` is the last tick that needs no computing, `leadTicks` is how far `time`
   * was ahead of the latest view when that arrived, and `passedTicks` is the time since the previous frame.
   */
  limit(time: number, known: number, leadTicks: number, passedTicks: number): number {
    const wanted = Math.max(0, leadTicks + 2 - this.ticksPerFrame)
    const change = passedTicks * paceChangeMax
    const eased = Math.min(Math.max(wanted, this.lagTicks - change), this.lagTicks + change)
    this.lagTicks = Math.max(eased, time - (known + this.ticksPerFrame - 0.001))
    return time - this.lagTicks
  }
}
