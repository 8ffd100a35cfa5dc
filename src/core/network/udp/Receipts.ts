/** Records which of the peer's data packets have arrived, as far back as an ack can cover. */
import { type Ack, ackSpanMax } from "./Chunks.ts"

export class Receipts {
  /** 1 for each received packet, indexed by number modulo the length. */
  private readonly came = new Uint8Array(ackSpanMax)
  private largest = -1
  private largestAt = 0
  /** The lowest packet number for which the peer still needs an ack. */
  private awaited = 0
  /** Whether the last packet revealed a gap that the peer needs to hear about. */
  gapped = false

  get any(): boolean {
    return this.largest >= 0
  }

  /** Records a packet. Returns false if it is a duplicate or too old to check. */
  note(number: number, awaited: number, nowMs: number): boolean {
    const { came, largest } = this
    this.gapped = false
    if (number <= largest - ackSpanMax) return false
    if (number > largest) {
      if (number - largest >= ackSpanMax) came.fill(0)
      else for (let n = largest + 1; n < number; n++) came[n % ackSpanMax] = 0
      this.gapped = number > Math.max(largest + 1, number - awaited)
      this.largest = number
      this.largestAt = nowMs
      this.awaited = Math.max(this.awaited, number - awaited)
    } else if (came[number % ackSpanMax] === 1) return false
    came[number % ackSpanMax] = 1
    return true
  }

  /** Builds an ack with at most `rangesMax` ranges. Requires `any` to be true. */
  ack(next: number, rangesMax: number, nowMs: number): Omit<Ack, "_tag"> {
    const { came, largest } = this
    const missing: Array<readonly [number, number]> = []
    let lowest = Math.max(0, this.awaited, largest - ackSpanMax + 1)
    for (let n = largest - 1; n >= lowest; n--) {
      if (came[n % ackSpanMax] === 1) continue
      const to = n
      if (missing.length === rangesMax) {
        lowest = to + 1
        break
      }
      while (n > lowest && came[(n - 1) % ackSpanMax] === 0) n--
      missing.push([n, to])
    }
    return { largest, delayMs: nowMs - this.largestAt, next, lowest: Math.min(lowest, largest), missing }
  }
}
