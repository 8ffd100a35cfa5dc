/**
 * A per-address and overall rate limit for datagrams, applied before they are parsed. Source addresses can be forged,
 * so no state is allocated per address: they are hashed into a fixed table, and addresses that collide share a bucket.
 */
import { TokenBucket } from "./TokenBucket.ts"

export interface AddressRates {
  /** The rate per address, per second. */
  readonly each: number
  /** The rate for all remote addresses together, per second. */
  readonly all: number
  /** The burst size, in seconds of the rate. */
  readonly burst: number
}

const places = 1_024

export class AddressRateLimiter {
  private readonly each: ReadonlyArray<TokenBucket>
  private readonly strangers: TokenBucket

  /** `salt` must be random, so that an attacker cannot pick an address that shares a victim's bucket. */
  constructor({ all, burst, each }: AddressRates, private readonly salt: number, nowMs: number) {
    this.each = Array.from({ length: places }, () => new TokenBucket(each, each * burst, nowMs))
    this.strangers = new TokenBucket(all, all * burst, nowMs)
  }

  passes(address: string, nowMs: number): boolean {
    // FNV-1a (Fowler, Noll, Vo).
    let hash = this.salt
    for (let i = 0; i < address.length; i++) hash = Math.imul(hash ^ address.charCodeAt(i), 0x01000193)
    return this.each[(hash >>> 16) % places]!.take(1, nowMs)
      && (address.startsWith("127.") || this.strangers.take(1, nowMs))
  }
}
