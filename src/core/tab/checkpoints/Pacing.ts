/**
 * Keeps one client's checkpoints to about a tenth of its link, because its views need the rest. They travel in bursts, each
 * of which the client confirms. Whatever a burst took beyond the shortest round trip was spent on the link or in its queue,
 * and is followed by a pause nine times as long.
 */

const share = 0.1
const burstBytes = { min: 1024, max: 128 * 1024 }
/** A burst should delay a view by about this much. */
const burstMs = { min: 20, max: 80 }
/** A stalled client must not put off its next burst for long. */
const pauseMsMax = 5_000

export class Pacing {
  /** The size of the next burst. */
  bytes = burstBytes.min
  private roundTripMs = Infinity

  /** Returns the pause before the next burst. `sentBytes` may be less than `bytes` at the end of a checkpoint. */
  confirmed(sentBytes: number, tookMs: number): number {
    this.roundTripMs = Math.min(this.roundTripMs, tookMs)
    const busyMs = tookMs - this.roundTripMs
    if (busyMs > burstMs.max) this.bytes = Math.max(burstBytes.min, this.bytes / 2)
    else if (busyMs < burstMs.min && sentBytes >= this.bytes) this.bytes = Math.min(burstBytes.max, 2 * this.bytes)
    return Math.min(pauseMsMax, busyMs * (1 - share) / share)
  }
}
