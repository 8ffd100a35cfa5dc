/**
 * Estimates the sender's clock at the receiver. The fastest message gives the clock offset, and the extra delay of the
 * others gives the jitter. If the sender's clock jumps, because the host changed or the clock was set, the estimate
 * follows at once.
 */

/** An offset that changes by more than this means that the clock has changed. */
const otherClockMs = 1_000
/** To allow for clock drift, the offset may rise by this fraction of the elapsed time. */
const driftShare = 0.001
/** The interpolation delay includes this multiple of the jitter. */
const delayPerJitter = 1.5

export class SharedClock {
  private offsetMs: number | null = null
  private heardAtMs = 0
  /** The delay of messages relative to the fastest. It rises quickly and falls slowly. */
  jitterMs = 0
  private stampMs = -Infinity
  private period = 0

  /** `delayMsMin` and `delayMsMax` bound how far in the past interpolation shows objects. */
  constructor(private readonly delayMsMin = 20, private readonly delayMsMax = 500) {}

  /** Records a timestamp. Returns true if the sender's clock has changed. */
  heard(stampMs: number, nowMs: number): boolean {
    const offset = nowMs - stampMs
    const before = this.offsetMs
    const isOther = before !== null && Math.abs(offset - before) > otherClockMs
    if (before === null || isOther) {
      this.offsetMs = offset
      this.period = 0
    } else {
      this.offsetMs = Math.min(offset, before + driftShare * Math.max(0, nowMs - this.heardAtMs))
      const late = offset - this.offsetMs
      this.jitterMs += (late > this.jitterMs ? 0.3 : 0.02) * (late - this.jitterMs)
      const passed = stampMs - this.stampMs
      if (passed > 0 && passed < otherClockMs) {
        this.period = this.period === 0 ? passed : this.period + 0.2 * (passed - this.period)
      }
    }
    this.heardAtMs = nowMs
    this.stampMs = stampMs
    return isOther
  }

  /** The timestamp that a message arriving now with minimum delay would carry. Null before the first message. */
  at(nowMs: number): number | null {
    return this.offsetMs === null ? null : nowMs - this.offsetMs
  }

  /** The interpolation delay, chosen so that a later sample is nearly always available. */
  get delayMs(): number {
    return Math.min(this.delayMsMax, Math.max(this.delayMsMin, this.period + delayPerJitter * this.jitterMs))
  }
}
