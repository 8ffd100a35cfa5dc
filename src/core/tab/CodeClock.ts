/** The age of a code. It stops while guests cannot reach the tab, as when a phone freezes it to send the code. */

/** A running tab reads the clock every second, so a longer gap means that it was frozen. */
const frozenAfterMs = 5_000
/** The total time for which the clock may stop, so that a forgotten code ends. */
const stoppedMsMax = 30 * 60_000

export class CodeClock {
  private stoppedMs = 0
  private readAtMs: number

  constructor(private readonly startMs: number) {
    this.readAtMs = startMs
  }

  ageMs(nowMs: number, isOnline: boolean): number {
    const gapMs = nowMs - this.readAtMs
    this.readAtMs = nowMs
    if (!isOnline || gapMs > frozenAfterMs) this.stoppedMs = Math.min(stoppedMsMax, this.stoppedMs + gapMs)
    return nowMs - this.startMs - this.stoppedMs
  }
}
