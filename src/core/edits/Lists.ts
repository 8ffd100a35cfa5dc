/**
 * Finds what changed between two versions of a list, in linear time. An unchanged entry costs a few comparisons.
 *
 * Identity only saves time, and the result depends on contents alone. Otherwise the edits to a row of face-down cards
 * would reveal how they were shuffled.
 */
import { aligned, alignedByValue, moved, searched } from "./Alignment.ts"
import { byKey, idFieldOf } from "./Keyed.ts"
import { Matching } from "./Matching.ts"
import { fieldsOf, fingerprint, isEqual, isObject, likeness } from "./Similarity.ts"
import { inPlace, type List, runsOf, type Sources } from "./Sources.ts"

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
  const [cost, unmoved] = [edits * editBits + costOf(base, next, sources, Infinity), inPlace(base, next)]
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
  let [equal, unlike] = [0, 0]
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
