/** Matches the entries of two lists that have keys: objects with an id, or the keys of a record. */
import { type List, reachAfter, type Sources, unmatched } from "./Sources.ts"

type Entry = { readonly [field: string]: unknown } | null | undefined

const keyOf = (entry: unknown, field: string | null): unknown => field === null ? entry : (entry as Entry)?.[field]

const idFields = ["id", "key", "uid", "uuid", "_id", "seat", "name"]

/** The field that seems to identify the list's objects, if any. */
export const idFieldOf = (list: List): string | undefined => {
  const first = list[0] as Entry
  if (typeof first !== "object" || first === null) return undefined
  return idFields.find((field) => {
    if (first[field] === undefined) return false
    const count = Math.min(list.length, field === "id" ? 8 : 16)
    const ids: Array<unknown> = []
    for (let at = 0; at < count; at++) {
      const id = (list[at] as Entry)?.[field]
      if ((typeof id !== "number" && typeof id !== "string") || ids.includes(id)) return false
      ids.push(id)
    }
    return true
  })
}

/** The number of entries that were removed (positive) or inserted (negative) at a mismatch, or 0 if it is not found. */
const shiftAt = (base: List, from: number, next: List, at: number, field: string | null, reach: number): number => {
  const before = keyOf(base[from], field)
  const after = keyOf(next[at], field)
  for (let shift = 1; shift <= reach; shift++) {
    const inBase = from + shift < base.length
    const inNext = at + shift < next.length
    const old = inBase ? keyOf(base[from + shift], field) : undefined
    if (inBase && old === after) return shift
    const current = inNext ? keyOf(next[at + shift], field) : undefined
    if (inNext && current === before) return -shift
    if (old === current) break
  }
  return 0
}

/**
 * Pairs entries with the same value of `field`, or equal entries if that is null. It walks both lists together, and
 * indexes only the entries that it had to skip.
 */
export const byKey = (base: List, next: List, field: string | null): Sources => {
  const sources = unmatched(next.length)
  const gone: Array<number> = []
  const fresh: Array<number> = []
  let from = 0
  let at = 0
  for (let misses = 0; from < base.length && at < next.length;) {
    if (Object.is(base[from], next[at]) || keyOf(base[from], field) === keyOf(next[at], field)) {
      sources[at++] = from++
      misses = 0
      continue
    }
    const shift = shiftAt(base, from, next, at, field, reachAfter(++misses))
    for (let left = shift || 1; left > 0; left--) gone.push(from++)
    for (let left = -shift || 1; left > 0; left--) fresh.push(at++)
  }
  while (from < base.length) gone.push(from++)
  while (at < next.length) fresh.push(at++)
  if (gone.length === 0 || fresh.length === 0) return sources
  const places = new Map<unknown, number>()
  for (const place of gone) places.set(keyOf(base[place], field), place)
  for (const place of fresh) {
    const key = keyOf(next[place], field)
    if ((sources[place] = places.get(key) ?? -1) >= 0) places.delete(key)
  }
  if (field === null) return sources
  // An object that takes the place of a removed one continues it, which saves two edits.
  for (const place of fresh) {
    if (sources[place]! >= 0 || (place > 0 && sources[place - 1]! < 0)) continue
    const source = place === 0 ? 0 : sources[place - 1]! + 1
    if (source === base.length || places.get(keyOf(base[source], field)) !== source) continue
    places.delete(keyOf(base[source], field))
    sources[place] = source
  }
  return sources
}
