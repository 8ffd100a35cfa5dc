/**
 * How much longer than usual a session waits before it doubts its route. A busy device looks like a broken route, and
 * the repair (pings on every detour, and a new connection) makes it busier. Times are monotonic, in milliseconds.
 */

/** The routes' own times are chosen to act within this timeout of the failure detector. */
const usualTimeoutMs = 250
const slackMsMax = 4_000
/** A shorter delay raises no doubt anyway. */
const harmlessMs = 125
const halfLifeMs = 15_000

/** The slack that a longer `suspectAfterMs` leaves. */
export const slackWithin = (suspectAfterMs: number): number =>
  Math.min(slackMsMax, Math.max(0, suspectAfterMs - usualTimeoutMs) / 2)

export class Patience {
  private peakMs = 0
  private peakAt = 0

  constructor(private readonly leastMs: number) {}

  slackMs(now: number): number {
    return Math.max(this.leastMs, this.peakMs && this.peakMs / 2 ** ((now - this.peakAt) / halfLifeMs))
  }

  /** A packet that is never resent has arrived this late. So the route works, and a device or a queue held it up. */
  delayed(byMs: number, now: number): void {
    if (byMs < harmlessMs || 2 * byMs < this.slackMs(now)) return
    this.peakMs = Math.min(slackMsMax, 2 * byMs)
    this.peakAt = now
  }
}
