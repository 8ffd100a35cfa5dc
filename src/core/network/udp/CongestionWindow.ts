/**
 * The congestion window, in packets (AIMD, RFC 5681): slow start, then one more per round trip, and 30% less after a
 * round with heavy loss. On a LAN, light loss is usually random rather than congestion, so it is tolerated and the
 * window has a floor.
 */

export const windowMin = 32
export const windowMax = 256
/** The fraction of a round's packets that may be lost without shrinking the window. */
const lossShare = 1 / 10
/** The factor by which heavier loss shrinks the window. */
const decrease = 0.7

export class CongestionWindow {
  private window = windowMin
  private threshold = windowMax
  /** The round ends when a packet with at least this number is settled. */
  private roundEnds = 0
  private received = 0
  private lost = 0

  get size(): number {
    return Math.floor(this.window)
  }

  /**
   * Records acknowledged and lost packets. `newest` is the highest number among them, `next` is the next number to be
   * sent, and `limited` is whether the window was holding data back.
   */
  settled(
    { limited, lost, newest, next, received }: {
      readonly received: number
      readonly lost: number
      readonly newest: number
      readonly next: number
      readonly limited: boolean
    }
  ): void {
    this.received += received
    this.lost += lost
    if (limited && this.lost === 0) {
      this.window = Math.min(
        windowMax,
        this.window + (this.window < this.threshold ? received : received / this.window)
      )
    }
    if (newest < this.roundEnds) return
    if (this.lost > 0 && limited) this.threshold = this.window
    if (this.lost > lossShare * (this.lost + this.received)) {
      this.window = Math.max(windowMin, this.window * decrease)
      this.threshold = this.window
    } else if (limited) this.window = Math.min(windowMax, this.window + 1)
    this.roundEnds = next
    this.received = 0
    this.lost = 0
  }
}
