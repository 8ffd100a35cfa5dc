/** Matches the entries of two lists that have no keys, and in which the same value may occur many times. */
import { isEqual } from "./Similarity.ts"
import { type List, reachAfter, type Sources, unmatched } from "./Sources.ts"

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
export const aligned = (
  base: List,
  next: List,
  evidence: number,
  matches?: (from: number, at: number) => boolean
): Sources => {
  const sources = unmatched(next.length)
  let [baseEnd, nextEnd] = [base.length, next.length]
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
export const alignedByValue = (base: List, next: List): Sources => {
  const sample = base.slice(0, 8)
  const isVaried = sample.every((entry, at) => sample.findIndex((other) => isEqual(entry, other)) === at)
  return aligned(base, next, !isVaried ? 6 : typeof base[0] === "number" ? 2 : 1)
}

/** Pairs equal entries wherever they are, if they occur only once in the base. `undefined` matches nothing. */
export const moved = (base: List, next: List): Sources => {
  const places = new Map<unknown, number>()
  base.forEach((entry, from) => entry === undefined || places.set(entry, places.has(entry) ? -1 : from))
  return next.map((entry) => {
    const from = places.get(entry) ?? -1
    if (from >= 0) places.set(entry, -1)
    return from
  })
}

/** Pairs entries with equal contents wherever they are, in quadratic time. */
export const searched = (base: List, next: List): Sources => {
  const sources: Array<number> = []
  for (const entry of next) sources.push(base.findIndex((old, from) => !sources.includes(from) && isEqual(old, entry)))
  return sources
}
