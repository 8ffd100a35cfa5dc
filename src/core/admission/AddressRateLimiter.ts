/**
 * Lets so many things a second pass, of each address and in all. It is for what is thrown at a port, before anybody looks at it: sources
 * may be forged there, so none is remembered. Addresses are counted in a table of fixed size; two that fall on the same place share it.
 */
import { TokenBucket } from "./TokenBucket.ts"

export interface AddressRates {
  /** Of one address, a second. */
  readonly each: number
  /** Of all strangers together, a second. */
  readonly all: number
  /** What passes at once, in seconds' worth. */
  readonly burst: number
}

const places = 1_024

export class AddressRateLimiter {
  private readonly each: ReadonlyArray<TokenBucket>
  private readonly strangers: TokenBucket

  /** `salt`: by chance, so that nobody can choose an address that shares another's place. */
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
