/** Bounds the size of a state from its changes, so that it seldom has to be encoded. */
import { isRecord } from "../../../protocol/Records.ts"
import { isAltered, kindOf } from "../Plain.ts"
import {
  counterpart,
  fieldOf,
  type Fields,
  keysToCheck,
  movesOf,
  narrowed,
  noEntries,
  noFields
} from "./Counterparts.ts"

/** The longest header of a text, list or record in MessagePack. A new entry may lengthen its container's header. */
export const headerBytes = 5
export const numberBytes = 9

/** What a new key adds to its record, or NaN for the one key that plain data cannot have. */
export const keyBytes = (key: string): number => key === "__proto__" ? NaN : 2 * headerBytes + 3 * key.length

/** Whether a number certainly takes no more bytes than another. */
const fitsInto = (value: number, before: number): boolean =>
  (before | 0) === before
    ? (value | 0) === value && (value ^ before) >= 0 && !Object.is(value, -0) &&
      Math.clz32(value ^ value >> 31) >= Math.clz32(before ^ before >> 31)
    : !Number.isInteger(before)

const ofList = (list: ReadonlyArray<unknown>, before: unknown, depthLeft: number, isStrict: boolean): number => {
  const known = Array.isArray(before) ? before : noEntries
  const { fresh, gone } = narrowed(known, list)
  const moves = movesOf(gone, fresh)
  let bytes = known === noEntries || list.length > known.length ? headerBytes : 0
  for (let at = 0; at < fresh.length; at++) {
    const part = fresh[at]
    const old = counterpart(gone, moves, at)
    if (Object.is(part, old) && part !== undefined) continue
    bytes += growthOf(part, old, depthLeft, isStrict)
    if (Number.isNaN(bytes)) break
  }
  return bytes
}

const ofRecord = (record: Fields, before: unknown, depthLeft: number, isStrict: boolean): number => {
  if (Object.getPrototypeOf(record) !== Object.prototype && kindOf(record) !== null) return NaN
  const known = isRecord(before) ? before : noFields
  let bytes = known === noFields ? headerBytes : 0
  for (const key of keysToCheck(known, record)) {
    const part = record[key]
    const old = fieldOf(known, key)
    if (old === undefined) bytes += keyBytes(key)
    else if (Object.is(part, old)) continue
    bytes += growthOf(part, old, depthLeft, isStrict)
    if (Number.isNaN(bytes)) break
  }
  return bytes
}

/**
 * An upper bound on the bytes that the value has gained over `before`. NaN if it is not plain data or, with `isStrict`, if
 * storing it would change a number or string.
 */
export const growthOf = (value: unknown, before: unknown, depthLeft: number, isStrict = false): number => {
  if (isStrict && isAltered(value)) return NaN
  if (typeof value === "number") return typeof before === "number" && fitsInto(value, before) ? 0 : numberBytes
  if (typeof value === "boolean" || value === null) return 1
  if (typeof value === "string") return headerBytes + 3 * value.length
  if (typeof value !== "object") return NaN
  if (value instanceof Uint8Array) {
    return headerBytes + Math.max(0, value.length - (before instanceof Uint8Array ? before.length : 0))
  }
  if (depthLeft === 0) return NaN
  return Array.isArray(value)
    ? ofList(value, before, depthLeft - 1, isStrict)
    : ofRecord(value as Fields, before, depthLeft - 1, isStrict)
}
