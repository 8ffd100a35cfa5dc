/** Of what there are so many: how many of them each source may have, and how many are kept for this machine's own people. */
import type { Source } from "./Source.ts"

export interface QuotaLimits {
  /** The most of one source, but for this machine. */
  readonly each: number
  /** The most of all strangers together. */
  readonly strangers: number
  /** The most of this machine: no stranger ever has one of these. */
  readonly here: number
}

export class Quota {
  private readonly counts = new Map<string, number>()
  private strangers = 0
  private here = 0

  constructor(readonly limits: QuotaLimits) {}

  /** How many there are. */
  get size(): number {
    return this.strangers + this.here
  }

  /** What is in the way of one more: the source's own limit, or that for all. */
  refusal({ isHere, name }: Source): "each" | "all" | null {
    const { each, here, strangers } = this.limits
    if (isHere) return this.here < here ? null : "all"
    return (this.counts.get(name) ?? 0) >= each ? "each" : this.strangers >= strangers ? "all" : null
  }

  /** One more, if it may be. Whoever has it gives it back, once, with the same source. */
  take(source: Source): boolean {
    if (this.refusal(source) !== null) return false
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
