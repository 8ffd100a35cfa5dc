/**
 * Lets something be done so often for one key, whoever invents keys: a keyed hash puts each into one of a fixed number of
 * slots, so that nothing is kept for a key, and nobody can find out which others share its slot.
 */
import type { Mac } from "../udp/AddressValidation.ts"

const slots = 4_096
const utf8 = new TextEncoder()

export class KeyRateLimiter {
  private readonly counts = new Uint16Array(slots)
  private window = -1

  /** At most `most` times within each window of so many milliseconds. */
  constructor(private readonly most: number, private readonly windowMs: number, private readonly mac: Mac) {}

  allows(key: string, nowMs: number): boolean {
    const window = Math.floor(nowMs / this.windowMs)
    if (window !== this.window) {
      this.window = window
      this.counts.fill(0)
    }
    const hash = this.mac(utf8.encode(key))
    const slot = (hash[0]! << 8 | hash[1]!) % slots
    if (this.counts[slot]! >= this.most) return false
    this.counts[slot]! += 1
    return true
  }
}
