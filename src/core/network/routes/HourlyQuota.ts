/** A number of bytes per key and hour. A key's hour starts with its first use. */
import { setBounded } from "../../data/BoundedMap.ts"

export const hourMs = 3_600_000
/** Beyond this many keys, the least recently used one is forgotten. */
const keysMax = 16_384

export interface Usage {
  usedBytes: number
  readonly renewsAt: number
}

export class HourlyQuota {
  private readonly usages = new Map<string, Usage>()

  constructor(readonly limitBytes: number) {}

  usage(key: string, nowMs: number): Usage {
    const known = this.usages.get(key)
    const usage = known !== undefined && nowMs < known.renewsAt ? known : { usedBytes: 0, renewsAt: nowMs + hourMs }
    setBounded(this.usages, key, usage, keysMax)
    return usage
  }
}

/** A quota that an address has used up, and when it is renewed. */
export interface Exhausted {
  readonly quota: "address" | "total"
  readonly renewsAt: number
}

/**
 * An hourly quota that all addresses share. An address stops when it has used as much as is left for the others, so a few
 * heavy users slow each other down and never take the last of it.
 */
export class SharedQuota {
  private readonly addresses: HourlyQuota
  private readonly total: HourlyQuota

  constructor(addressBytes: number, totalBytes: number) {
    this.addresses = new HourlyQuota(addressBytes)
    this.total = new HourlyQuota(totalBytes)
  }

  /** Null while the address may use more. */
  exhausted(address: string, nowMs: number): Exhausted | null {
    const own = this.addresses.usage(address, nowMs)
    const total = this.total.usage("", nowMs)
    const leftBytes = this.total.limitBytes - total.usedBytes
    if (own.usedBytes >= this.addresses.limitBytes) return { quota: "address", renewsAt: own.renewsAt }
    if (own.usedBytes < leftBytes) return null
    return { quota: "total", renewsAt: leftBytes > 0 ? Math.min(own.renewsAt, total.renewsAt) : total.renewsAt }
  }

  charge(address: string, bytes: number, nowMs: number): void {
    this.addresses.usage(address, nowMs).usedBytes += bytes
    this.total.usage("", nowMs).usedBytes += bytes
  }
}
