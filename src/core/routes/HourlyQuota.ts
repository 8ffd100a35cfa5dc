/** A number of bytes per key and hour. A key's hour starts with its first use. */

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
    this.usages.delete(key)
    this.usages.set(key, usage)
    if (this.usages.size > keysMax) this.usages.delete(this.usages.keys().next().value!)
    return usage
  }
}
