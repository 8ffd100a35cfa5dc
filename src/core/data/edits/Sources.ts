/**
 * For each entry of a list, the index of the entry of an earlier list that it continues, or −1 if it is new. No index
 * occurs twice, and those that do not occur were removed. Sources are a guess that affects only cost: an entry may
 * differ from its source in any way, so compare the two.
 */
export type Sources = ReadonlyArray<number>

export type List = ReadonlyArray<unknown>

/** Sources in which every entry is new. */
export const unmatched = (length: number): Array<number> => new Array<number>(length).fill(-1)

/** Sources in which every entry continues the one at its own index. */
export const inPlace = (base: List, next: List): Sources => {
  const sources = unmatched(next.length)
  for (let at = Math.min(base.length, next.length) - 1; at >= 0; at--) sources[at] = at
  return sources
}

/** Consecutive entries that continue consecutive ones starting at `from`, or that are all new if that is −1. */
export interface Run {
  readonly from: number
  readonly length: number
}

export const runsOf = (sources: Sources): ReadonlyArray<Run> => {
  const runs: Array<Run> = []
  for (let at = 0; at < sources.length;) {
    const from = sources[at]!
    const step = from < 0 ? 0 : 1
    let length = 1
    while (++at < sources.length && sources[at] === from + step * length) length++
    runs.push({ from, length })
  }
  return runs
}

/**
 * How far to search after this many mismatches in a row. Searches get rarer as they get longer, so an edit takes time
 * in proportion to its size, and unrelated lists take linear time.
 */
export const reachAfter = (misses: number): number =>
  (misses & misses - 1) === 0 ? 8 + 2 * misses : misses === 3 || misses % 8 === 0 ? 8 : 0
