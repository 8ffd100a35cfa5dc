/** A per-address quota on a shared resource, with a separate reserve for the local machine. */
import type { Source } from "./Source.ts"

export interface QuotaLimits {
  /** The limit for each remote source. */
  readonly each: number
  /** The limit for all remote sources together. */
  readonly strangers: number
  /** The limit for the local machine. Remote sources never use this reserve. */
  readonly here: number
}

export class Quota {
  private readonly counts = new Map<string, number>()
  private strangers = 0
  private here = 0

  constructor(readonly limits: QuotaLimits) {}

  /** The total in use. */
  get size(): number {
    return this.strangers + this.here
  }

  /** Which limit prevents this source from taking another unit, or null if none does. `margin` raises the totals. */
  refusal({ isHere, name }: Source, margin = 0): "each" | "all" | null {
    const { each, here, strangers } = this.limits
    if (isHere) return this.here < here + margin ? null : "all"
    return (this.counts.get(name) ?? 0) >= each ? "each" : this.strangers >= strangers + margin ? "all" : null
  }

  /** Takes one unit if the limits allow it. Return it exactly once with `giveBack` and the same source. */
  take(source: Source, margin = 0): boolean {
    if (this.refusal(source, margin) !== null) return false
    if (source.isHere) this.here += 1
    else {
      this.strangers += 1
      this.counts.set(source.name, (this.counts.get(source.name) ?? 0) + 1)
    }
    return true
  }

  giveBack({ isHere, name }: Source): void {
    if (isHere) {
      this.here -= 1
      return
    }
    this.strangers -= 1
    const left = this.counts.get(name)! - 1
    if (left === 0) this.counts.delete(name)
    else this.counts.set(name, left)
  }
}
