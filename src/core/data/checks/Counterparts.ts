/** Pairs the entries of a list or record with those of an earlier version, for checks that skip what is unchanged. */
import { idFieldOf } from "../edits/Keyed.ts"
import { sourcesOf } from "../edits/Lists.ts"
import { type List, reachAfter, type Sources } from "../edits/Sources.ts"

export type Fields = { readonly [name: string]: unknown }

export const noEntries: List = []
export const noFields: Fields = {}

export const longListMin = 16

/** `===` would read each object from memory, to rule out NaN. `Object.is` compares only the pointers. */
const runLength = (before: List, from: number, next: List, at: number): number => {
  const most = Math.min(before.length - from, next.length - at)
  let length = 0
  while (length < most && Object.is(before[from + length], next[at + length])) length++
  return length
}

/** The number of objects that were removed (positive) or inserted (negative) at a mismatch, or 0. */
const shiftAt = (before: List, from: number, next: List, at: number, reach: number): number => {
  for (let shift = 1; shift <= reach; shift++) {
    const inBefore = from + shift < before.length
    const inNext = at + shift < next.length
    if (inBefore ? inNext && Object.is(before[from + shift], next[at + shift]) : !inNext) break
    if (inBefore && Object.is(before[from + shift], next[at])) return shift
    if (inNext && Object.is(next[at + shift], before[from])) return -shift
  }
  return 0
}

/** Two long lists of objects without the runs that they share, which go to `kept`. Other lists stay as they are. */
export const narrowed = (
  before: List,
  next: List,
  kept?: (from: number, at: number, length: number) => void
): { readonly gone: List; readonly fresh: List } => {
  if (before.length < longListMin || next.length === 0 || typeof next[0] !== "object") {
    return { gone: before, fresh: next }
  }
  const gone: Array<unknown> = []
  const fresh: Array<unknown> = []
  let from = 0
  let at = 0
  for (let misses = 0; from < before.length && at < next.length;) {
    const length = runLength(before, from, next, at)
    if (length > 0) {
      kept?.(from, at, length)
      from += length
      at += length
      misses = 0
      continue
    }
    const shift = shiftAt(before, from, next, at, reachAfter(++misses))
    for (let left = shift || 1; left > 0; left--) gone.push(before[from++])
    for (let left = -shift || 1; left > 0; left--) fresh.push(next[at++])
  }
  while (from < before.length) gone.push(before[from++])
  while (at < next.length) fresh.push(next[at++])
  return { gone, fresh }
}

/** More changes in a row than this suggest that entries have moved. */
const changesInRowMax = 4
const samples = 8

const staysInPlace = (before: List, next: List): boolean => {
  const length = Math.min(before.length, next.length)
  let changes = 0
  for (let at = 0; at < length; at++) {
    if (before[at] === next[at]) changes = 0
    else if (++changes > changesInRowMax) return false
  }
  return changes === 0 || before.length === next.length
}

const sharesEntries = (before: List, next: List): boolean => {
  for (let at = 0; at < next.length; at += Math.ceil(next.length / samples) | 1) {
    if (before.includes(next[at])) return true
  }
  return false
}

/**
 * The sources of the entries, or null to compare them by index. Numbers, and copies without an id, take longer to match
 * than to check.
 */
export const movesOf = (before: List, next: List): Sources | null =>
  typeof next[0] === "number" || staysInPlace(before, next) ||
    (idFieldOf(before) === undefined && !sharesEntries(before, next))
    ? null
    : sourcesOf(before, next)

/** The entry of `before` that the entry at this index continues, if any. */
export const counterpart = <A>(before: ReadonlyArray<A>, moves: Sources | null, at: number): A | undefined => {
  const from = moves === null ? at : moves[at]!
  return from >= 0 && from < before.length ? before[from] : undefined
}

/** A field of a plain record. A key such as "constructor" would otherwise find an inherited member. */
export const fieldOf = (record: Fields, key: string): unknown => {
  const field = record[key]
  return typeof field === "function" || field === Object.prototype ? undefined : field
}

const longKeysMin = 64

/** Listing a long record's keys is slow, and several checks of one state need the same answer. */
const answers = new WeakMap<Fields, { readonly before: Fields; readonly keys: ReadonlyArray<string> }>()

/** The keys of `next`, among them all that are new or have another value. */
export const keysToCheck = (before: Fields, next: Fields): ReadonlyArray<string> => {
  if (before === noFields) return Object.keys(next)
  const known = answers.get(next)
  if (known?.before === before) return known.keys
  const all = Object.keys(next)
  if (all.length < longKeysMin) return all
  const keys = all.filter((key) => {
    const field = next[key]
    return field === undefined || !Object.is(field, fieldOf(before, key))
  })
  // Each version would otherwise keep all earlier ones alive.
  answers.delete(before)
  answers.set(next, { before, keys })
  return keys
}
