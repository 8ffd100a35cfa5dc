/** What an event has changed, for people to read. */
import type { Change, Position } from "../../../protocol/Inspection.ts"
import { firstDifferences, isContainer, own } from "../../data/StateHash.ts"

const changesMax = 200

const isSame = (a: unknown, b: unknown): boolean => firstDifferences(a, b, 1).length === 0

/** Drops the end that two lists share, so that drawing a deck's first card does not count as changing all the others. */
const withoutSharedEnd = (a: unknown, b: unknown): readonly [unknown, unknown] => {
  if (!Array.isArray(a) || !Array.isArray(b) || a.length === b.length) return [a, b]
  const shorter = Math.min(a.length, b.length)
  let start = 0
  let end = 0
  while (start < shorter && isSame(a[start], b[start])) start++
  while (start + end < shorter && isSame(a.at(-1 - end), b.at(-1 - end))) end++
  return [a.slice(0, a.length - end), b.slice(0, b.length - end)]
}

export const changesOf = (earlier: Position, later: Position): ReadonlyArray<Change> => {
  const changes: Array<Change> = []
  const compare = (a: unknown, b: unknown, path: ReadonlyArray<string>): void => {
    if (changes.length >= changesMax || isSame(a, b)) return
    const [before, after] = withoutSharedEnd(a, b)
    if (isContainer(before) && isContainer(after) && Array.isArray(before) === Array.isArray(after)) {
      const keys = new Set([...Object.keys(before), ...Object.keys(after)])
      for (const key of keys) compare(own(before, key), own(after, key), [...path, key])
    } else changes.push({ path, ...before !== undefined && { before }, ...after !== undefined && { after } })
  }
  for (const part of ["state", "stage", "effects", "deadlineInMs", "seats", "view"] as const) {
    compare(earlier[part], later[part], [part])
  }
  return changes
}
