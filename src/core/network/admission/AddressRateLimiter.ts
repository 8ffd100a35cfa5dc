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
  /** A bucket starts full, so it is created when it is first used. */
  private readonly each = new Map<number, TokenBucket>()
  private readonly strangers: TokenBucket

  /** `salt` must be random, so that an attacker cannot pick an address that shares a victim's bucket. */
  constructor(private readonly rates: AddressRates, private readonly salt: number, nowMs: number) {
    this.strangers = new TokenBucket(rates.all, rates.all * rates.burst, nowMs)
  }

  passes(address: string, nowMs: number): boolean {
    // FNV-1a (Fowler, Noll, Vo).
    let hash = this.salt
    for (let i = 0; i < address.length; i++) hash = Math.imul(hash ^ address.charCodeAt(i), 0x01000193)
    return this.bucketAt((hash >>> 16) % places, nowMs).take(1, nowMs)
      && (address.startsWith("127.") || this.strangers.take(1, nowMs))
  }

  private bucketAt(place: number, nowMs: number): TokenBucket {
    let bucket = this.each.get(place)
    if (bucket === undefined) {
      bucket = new TokenBucket(this.rates.each, this.rates.each * this.rates.burst, nowMs)
      this.each.set(place, bucket)
    }
    return bucket
  }
}
