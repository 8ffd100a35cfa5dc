/**
 * Finds what changed between two versions of a list, in linear time. An unchanged entry costs a few comparisons.
 *
 * Identity only saves time, and the result depends on contents alone. Otherwise the edits to a row of face-down cards
 * would reveal how they were shuffled.
 */
import { isObject } from "../../../protocol/Records.ts"
import { byKey, idFieldOf } from "./Keyed.ts"
import { fieldsOf, fingerprint, isEqual, likeness } from "./Similarity.ts"
import { inPlace, type List, reachAfter, runsOf, type Sources, unmatched } from "./Sources.ts"

// -------------------------------------------------------------------- alignment

// Matches the entries of two lists that have no keys, and in which the same value may occur many times.

/** The number of consecutive entries that match from these indexes on, up to `most`. */
type RunLength = (from: number, at: number, most: number) => number

/** Runs are compared only up to this length. */
const runMax = 1024

/**
 * The number of entries that were removed (positive) or inserted (negative) at a mismatch. It is 0 unless the run after
 * them is at least `evidence` longer than the run after a change in place.
 */
const shiftAt = (runAt: RunLength, from: number, at: number, reach: number, evidence: number): number => {
  let best = 0
  let needed = runAt(from + 1, at + 1, runMax) + evidence
  for (let shift = 1; Math.abs(shift) <= reach && needed <= runMax; shift = shift > 0 ? -shift : 1 - shift) {
    const start = from + Math.max(shift, 0)
    const place = at + Math.max(-shift, 0)
    // The further the search goes, the more runs match by chance.
    const least = needed + (evidence * (31 - Math.clz32(Math.abs(shift))) >> 2)
    if (runAt(start + least - 1, place + least - 1, 1) === 0) continue
    const length = runAt(start, place, runMax)
    if (length < least) continue
    best = shift
    needed = length + evidence
  }
  return best
}

/** Pairs entries in order. A run of `evidence` matches is not taken for chance. */
const aligned = (
  base: List,
  next: List,
  evidence: number,
  matches?: (from: number, at: number) => boolean
): Sources => {
  const sources = unmatched(next.length)
  let baseEnd = base.length
  let nextEnd = next.length
  // Searching takes a bounded number of comparisons for each entry, however repetitive the lists are.
  let effort = 64 + 12 * (baseEnd + nextEnd)
  const isMatch = (from: number, at: number): boolean =>
    matches ? matches(from, at) : base[from] === next[at] || isEqual(base[from], next[at])
  const runAt: RunLength = (from, at, most) => {
    const end = Math.min(most, base.length - from, next.length - at)
    let length = 0
    while (length < end && isMatch(from + length, at + length)) length++
    effort -= length + 1
    return length
  }
  while (baseEnd > 0 && nextEnd > 0 && isMatch(baseEnd - 1, nextEnd - 1)) sources[--nextEnd] = --baseEnd
  // The matches from `sure` on may be chance.
  for (let from = 0, at = 0, misses = 0, sure = 0; from < baseEnd && at < nextEnd;) {
    const length = runAt(from, at, Math.min(baseEnd - from, nextEnd - at))
    for (let left = length; left > 0; left--) sources[at++] = from++
    if (length >= 2 * evidence) {
      misses = 0
      sure = at
    }
    if (from === baseEnd || at === nextEnd) break
    const reach = Math.min(reachAfter(++misses), Math.max(baseEnd - from, nextEnd - at))
    const shift = reach > 0 && effort > 0 ? shiftAt(runAt, from, at, reach, evidence) : 0
    const doubtful = at - sure
    from += Math.max(shift || 1, 0)
    at += Math.max(-shift || 1, 0)
    if (shift === 0) continue
    // The edit may lie before the place where it was noticed.
    let back = 0
    while (back < doubtful && isMatch(from - back - 1, at - back - 1)) back++
    sources.fill(-1, sure + doubtful - back, sure + doubtful)
    from -= back
    sure = at -= back
  }
  return sources
}

/** Pairs equal entries in order. The fewer different values a list has, the longer a run must be to count. */
const alignedByValue = (base: List, next: List): Sources => {
  const sample = base.slice(0, 8)
  const isVaried = sample.every((entry, at) => sample.findIndex((other) => isEqual(entry, other)) === at)
  return aligned(base, next, !isVaried ? 6 : typeof base[0] === "number" ? 2 : 1)
}

/** Pairs equal entries wherever they are, if they occur only once in the base. `undefined` matches nothing. */
const moved = (base: List, next: List): Sources => {
  const places = new Map<unknown, number>()
  base.forEach((entry, from) => entry === undefined || places.set(entry, places.has(entry) ? -1 : from))
  return next.map((entry) => {
    const from = places.get(entry) ?? -1
    if (from >= 0) places.set(entry, -1)
    return from
  })
}

/** Pairs entries with equal contents wherever they are, in quadratic time. */
const searched = (base: List, next: List): Sources => {
  const sources: Array<number> = []
  for (const entry of next) sources.push(base.findIndex((old, from) => !sources.includes(from) && isEqual(old, entry)))
  return sources
}

/** Improves the sources of a list in several passes, each of which sees only the entries that are still unmatched. */
class Matching {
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

// -------------------------------------------------------------------- choosing a method

/** Up to this length, a list that keeps its length is probably a vector or a set of slots. */
const shortMax = 4
/** A moved block of plain values is looked for from this length on. */
const blockMin = 16
/** Up to this many pairs of objects are compared directly. */
const pairsMax = 64
const samplesMax = 32
/** The approximate size of an edit. */
const editBits = 20

const resembles = (base: List, from: number, entry: unknown): boolean =>
  likeness(base[from], entry, base[(from + 1) % base.length]) >= 0

const bySimilarity = (base: List, evidence: number) => (gone: List, fresh: List, places: Sources): Sources =>
  aligned(gone, fresh, evidence, (from, at) => resembles(base, places[from]!, fresh[at]))

/** Indexing many objects is worthwhile only if one of a few samples has moved without changing. */
const byContents = (gone: List, fresh: List): Sources => {
  if (gone.length * fresh.length <= pairsMax) return searched(gone, fresh)
  const hasMoves = fresh.length <= pairsMax ||
    [1, 3, 5, 7].some((eighth) => gone.some((old) => isEqual(old, fresh[fresh.length * eighth >> 3])))
  return hasMoves ? moved(gone.map((entry) => fingerprint(entry)), fresh.map((entry) => fingerprint(entry))) : []
}

/** Objects without an id are matched by contents, then by similarity, and last by any one field. */
const ofObjects = (base: List, next: List, example: object): Sources => {
  const matching = new Matching(base, next, alignedByValue(base, next))
  matching.pass(byContents)
  matching.closeGaps(1)
  matching.pass(bySimilarity(base, 2))
  matching.closeGaps(1)
  for (const field of fieldsOf(example)) {
    const tokenOf = (entry: unknown): unknown => isObject(entry) ? entry[field] : undefined
    matching.pass((gone, fresh, places) =>
      moved(gone.map(tokenOf), fresh.map(tokenOf))
        .map((from, at) => from >= 0 && resembles(base, places[from]!, fresh[at]) ? from : -1)
    )
  }
  return matching.extended()
}

/** The approximate size of a change to a plain value. */
const bitsOf = (before: unknown, after: unknown): number => {
  if (typeof after !== "number") return typeof after === "string" ? 8 + 7 * after.length : 4
  const step = Math.abs(after - (typeof before === "number" ? before : 0))
  return Number.isInteger(step * 1024) ? 6 + Math.log2(1 + step) : 64
}

const costOf = (base: List, next: List, sources: Sources, limit: number): number => {
  let bits = 0
  for (let at = 0; at < next.length && bits <= limit; at++) {
    const before = sources[at]! < 0 ? undefined : base[sources[at]!]
    if (before !== next[at]) bits += bitsOf(before, next[at])
  }
  return bits
}

/** Plain values are often equal by chance, so edits are used only if they are smaller than changes in place. */
const ofValues = (base: List, next: List): Sources => {
  const matching = new Matching(base, next, alignedByValue(base, next))
  matching.pass(moved, (entry) => bitsOf(undefined, entry) > editBits + 4 ? entry : undefined)
  if (matching.open > next.length / 2 && typeof next[0] === "number") matching.pass(bySimilarity(base, 4))
  matching.closeGaps(blockMin)
  for (let round = 0; round < 4 && matching.open >= blockMin; round++) {
    if (matching.pass(alignedByValue) < blockMin) break
  }
  const sources = matching.extended()
  const edits = runsOf(sources).length - 1
  if (edits === 0 && sources[0] === 0) return sources
  const cost = edits * editBits + costOf(base, next, sources, Infinity)
  const unmoved = inPlace(base, next)
  return costOf(base, next, unmoved, cost) <= cost ? unmoved : sources
}

/** Whether the lists differ too little for any entry to have moved. */
const isSettled = (base: List, next: List): boolean => {
  const isResized = base.length !== next.length
  if (!isResized && next.length <= shortMax) {
    return next.every((entry, at) =>
      typeof entry === "number" || isEqual(entry, base[at]) || !base.some((old) => isEqual(old, entry))
    )
  }
  let allowed = isResized ? 0 : 1
  for (let at = Math.min(base.length, next.length) - 1; at >= 0; at--) {
    if (base[at] !== next[at] && !isEqual(base[at], next[at]) && allowed-- === 0) return false
  }
  return true
}

/** Whether a sample shows that most entries have changed a little in their places, so that a search would gain little. */
const isDrifting = (base: List, next: List): boolean => {
  if (base.length !== next.length) return false
  const count = Math.min(next.length, samplesMax)
  let equal = 0
  let unlike = 0
  for (let sample = 0; sample < count && equal <= count / 4 && unlike <= count / 16; sample++) {
    const at = Math.floor(sample * next.length / count)
    if (isEqual(base[at], next[at])) equal++
    else if (isEqual(base[at + 1], next[at]) || !resembles(base, at, next[at])) unlike++
  }
  return equal <= count / 4 && unlike <= count / 16
}

/** Finds the entry of `base` that each entry of `next` continues. */
export const sourcesOf = (base: List, next: List): Sources => {
  const field = idFieldOf(base)
  if (field !== undefined) return byKey(base, next, field)
  if (isSettled(base, next) || isDrifting(base, next)) return inPlace(base, next)
  const example = next.find((entry) => entry !== null)
  return isObject(example) ? ofObjects(base, next, example) : ofValues(base, next)
}
