/**
 * A per-key rate limit that stays bounded when attackers invent keys. A keyed hash maps each key to one of a fixed
 * number of slots, so nothing is stored per key and collisions cannot be predicted.
 */
import type { Mac } from "../udp/AddressValidation.ts"

const slots = 4_096
const utf8 = new TextEncoder()

export class KeyRateLimiter {
  private readonly counts = new Uint16Array(slots)
  private window = -1

  /** Allows `most` actions per key in each window of `windowMs`. */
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
