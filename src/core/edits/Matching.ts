import type { List, Sources } from "./Sources.ts"

/** Improves the sources of a list in several passes, each of which sees only the entries that are still unmatched. */
export class Matching {
  readonly sources: Array<number>
  private readonly isTaken: Uint8Array
  private gone: Array<number> = []
  private fresh: Array<number> = []

  constructor(private readonly base: List, private readonly next: List, sources: Sources) {
    this.sources = sources.slice()
    this.isTaken = new Uint8Array(base.length)
    for (let at = 0; at < sources.length; at++) {
      if (sources[at]! < 0) this.fresh.push(at)
      else this.isTaken[sources[at]!] = 1
    }
    for (let from = 0; from < base.length; from++) if (this.isTaken[from] === 0) this.gone.push(from)
  }

  /** The number of pairs that could still be found. */
  get open(): number {
    return Math.min(this.gone.length, this.fresh.length)
  }

  /** Matches the remaining entries, or their tokens. Returns the number of new pairs. */
  pass(
    match: (gone: List, fresh: List, places: Sources) => Sources,
    tokenOf = (entry: unknown): unknown => entry
  ): number {
    const { base, fresh, gone, next, open } = this
    if (open === 0) return 0
    match(gone.map((from) => tokenOf(base[from])), fresh.map((at) => tokenOf(next[at])), gone)
      .forEach((from, at) => from < 0 || this.pair(gone[from]!, fresh[at]!))
    this.narrow()
    return open - this.open
  }

  /** Takes gaps of up to `lengthMax` entries within a run for changes in place. */
  closeGaps(lengthMax: number): void {
    const { base, sources } = this
    let end = 0
    for (const at of this.fresh) {
      if (at < end) continue
      for (end = at; end < sources.length && sources[end]! < 0;) end++
      const from = at === 0 ? 0 : sources[at - 1]! + 1
      if (end - at > lengthMax || (sources[end] ?? base.length) - from !== end - at) continue
      for (let place = at; place < end; place++) this.pair(from + place - at, place)
    }
    this.narrow()
  }

  /** Extends each run over the unmatched entries that follow it, and then over those that precede it. */
  extended(): Sources {
    const { base, fresh, sources } = this
    for (const at of fresh) if (at === 0 || sources[at - 1]! >= 0) this.pair(at === 0 ? 0 : sources[at - 1]! + 1, at)
    for (let at = fresh.pop(); at !== undefined; at = fresh.pop()) {
      if (sources[at]! < 0) this.pair((sources[at + 1] ?? base.length) - 1, at)
    }
    return sources
  }

  private pair(from: number, at: number): void {
    if (from < 0 || this.isTaken[from] !== 0) return
    this.sources[at] = from
    this.isTaken[from] = 1
  }

  private narrow(): void {
    this.gone = this.gone.filter((from) => this.isTaken[from] === 0)
    this.fresh = this.fresh.filter((at) => this.sources[at]! < 0)
  }
}
