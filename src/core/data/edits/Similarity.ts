/** Compares values by their contents. Estimates use only the first few entries and levels. */
import { isObject } from "../../../protocol/Records.ts"

const entriesMax = 16
const levelsMax = 3

const isIndexed = (value: unknown): value is ArrayLike<unknown> => Array.isArray(value) || value instanceof Uint8Array

/** Whether two values have the same contents. The limit on depth ends cycles. */
export const isEqual = (a: unknown, b: unknown, levels = 64): boolean => {
  if (a === b || Object.is(a, b)) return true
  if (!isObject(a) || !isObject(b) || levels === 0) return false
  if (isIndexed(a)) {
    if (a.length !== b["length"]) return false
    for (let at = 0; at < a.length; at++) if (a[at] !== b[at] && !isEqual(a[at], b[at], levels - 1)) return false
    return true
  }
  let count = 0
  for (const field in a) {
    if (a[field] !== b[field] && !isEqual(a[field], b[field], levels - 1)) return false
    count++
  }
  for (const _ in b) count--
  return count === 0
}

const indexes = Array.from({ length: entriesMax }, (_, at) => at)

/** The first few keys or indexes of a value. */
export const fieldsOf = (value: object): ReadonlyArray<string | number> => {
  if (isIndexed(value)) return indexes.slice(0, value.length)
  const keys = Object.keys(value)
  return keys.length > entriesMax ? keys.slice(0, entriesMax) : keys
}

const mix = (hash: number, word: number): number => Math.imul(hash ^ hash >>> 15 ^ word, 0x9e3779b1) + 1 | 0

/** A number that is the same for copies of a value, and seldom for other values. */
export const fingerprint = (value: unknown, levels = levelsMax): number => {
  if (typeof value === "number") return mix(mix(1, value), value % 1 * 2 ** 30) >> 1
  let hash = value ? 2 : 3
  if (typeof value === "string") {
    for (let at = 0; at < value.length; at += 1 + (value.length >> 6)) hash = mix(hash, value.charCodeAt(at))
  } else if (isObject(value) && levels > 0) {
    for (const field of fieldsOf(value)) hash = mix(hash, fingerprint(value[field], levels - 1))
  }
  return hash >> 1
}

/**
 * Negative unless `after` is much closer to `before` than `other` is. Comparing with another entry of the same list
 * makes the result independent of the game's units.
 */
export const likeness = (before: unknown, after: unknown, other: unknown, levels = levelsMax): number => {
  if (before === after && !isObject(before)) return before === other ? 0 : 2
  if (typeof before === "number" && typeof after === "number" && typeof other === "number" && before !== other) {
    const ratio = Math.abs((other - before) / (after - before))
    return ratio > 32 ? 3 : ratio > 4 ? 1 : -2
  }
  if (!isObject(before) || !isObject(after)) return before === other ? -1 : -2
  if (levels === 0) return 0
  let sum = 0
  const third = isObject(other) ? other : {}
  if (isIndexed(before)) {
    for (let at = Math.min(before.length, entriesMax) - 1; at >= 0; at--) {
      sum += likeness(before[at], after[at], third[at], levels - 1)
    }
    return sum
  }
  let count = 0
  for (const field in before) {
    sum += likeness(before[field], after[field], third[field], levels - 1)
    if (++count === entriesMax) break
  }
  return sum
}
