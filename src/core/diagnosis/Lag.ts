/** Tells from the delays of a regular check whether a device is overloaded. */

const windowMs = 5_000
/** The device is overloaded if its checks were late by this much in all, within the window. */
const overloadMs = 1_500
/** One or two long pauses, as when a page loads or is frozen, are not overload. */
const delayMsMax = 700

export class Lag {
  private delays: ReadonlyArray<{ readonly lateMs: number; readonly atMs: number }> = []
  /** A clock that also caps each delay, so that a device whose checks take seconds still fills the window. */
  private atMs = 0

  /** Records a check that was due after `pauseMs`, and came `lateMs` later than that. */
  record(pauseMs: number, lateMs: number): void {
    const capped = Math.min(Math.max(0, lateMs), delayMsMax)
    this.atMs += pauseMs + capped
    this.delays = [...this.delays.filter(({ atMs }) => this.atMs - atMs < windowMs), {
      lateMs: capped,
      atMs: this.atMs
    }]
  }

  get isOverloaded(): boolean {
    return this.delays.reduce((sum, { lateMs }) => sum + lateMs, 0) >= overloadMs
  }
}
