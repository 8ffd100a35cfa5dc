/**
 * Structural deltas of plain data, which turn a client's current view into the next.
 *
 * A patch mirrors the part that changed. `{ players: { 3: { x: 4 } }, gone: [], list: [[1, 2]] }` sets player 3's `x`
 * to 4, removes the key `gone` and replaces `list` with `[1, 2]`. Everything else is shared by reference. Subtrees that
 * are `===` are skipped, so diffing two immutable states costs time only for what changed.
 *
 * Plain data means null, booleans, finite numbers, strings, bytes (`Uint8Array`), arrays and plain objects. A key whose
 * value is `undefined` counts as absent, and key order is not preserved. Bytes are replaced whole. Numbers are compared
 * with `===`, so −0 equals 0.
 */

import type { Edition } from "../protocol/Edition.ts"
import { isContainer, own, sameBytes } from "./StateHash.ts"

/**
 * A change to plain data:
 * - null, a boolean, a number, a string or bytes is the new value;
 * - `[value]` replaces the value with a new object or array;
 * - `[]` removes an object's key (not allowed at the top level or in an array);
 * - an object changes the given keys of an object or indices of an array; `{}` changes nothing.
 */
export type Patch =
  | null
  | boolean
  | number
  | string
  | Uint8Array
  | readonly []
  | readonly [replacement: unknown]
  | { readonly [key: string]: Patch }

/** The maximum nesting depth of views and patches. A container inside a container has depth 2. */
export const patchDepthMax = 32

/** The patch that changes nothing. */
export const empty: Patch = Object.freeze({})

/** A patch was applied to a base that it was not made for. The receiver must request a snapshot. */
export class PatchMisfit extends Error {
  override readonly name = "PatchMisfit"
}

type Values = { readonly [key: string]: unknown }

/** Rejects instances of classes such as Map and Date, which are not plain data. */
const isPlainObject = (value: object): value is Values => {
  const prototype = Object.getPrototypeOf(value)
  return prototype === Object.prototype || prototype === null
}

const isReplacement = (patch: Patch): patch is readonly [] | readonly [unknown] => Array.isArray(patch)

/** Keys that could be used for prototype pollution. */
const isRefusedKey = (key: string): boolean => key === "__proto__" || key === "constructor" || key === "prototype"

/**
 * Returns the patch that turns `base` into `next`, or `{}` if they are equal. Objects are compared by key. Arrays are
 * compared by index if they have the same length and that gives a smaller patch, and otherwise replaced. The patch
 * shares parts of `next` by reference.
 * @throws TypeError if a changed key is `__proto__`, `constructor` or `prototype`, which receivers reject.
 */
export const diff = (base: unknown, next: unknown, _edition: Edition = 1): Patch => {
  const patch = between(base, next)
  // `??` would be wrong here, because null is a valid patch.
  return patch === undefined ? empty : patch
}

/** Like `diff`, but returns `undefined` if nothing changed. */
const between = (base: unknown, next: unknown): Patch | undefined => {
  if (base === next || Object.is(base, next)) return undefined
  if (isContainer(base) && isContainer(next)) {
    const baseIsArray = Array.isArray(base)
    const nextIsArray = Array.isArray(next)
    if (baseIsArray && nextIsArray) return betweenArrays(base, next)
    if (!baseIsArray && !nextIsArray) return betweenObjects(base as Values, next as Values)
  }
  return sameBytes(base, next) ? undefined : whole(next)
}

const whole = (value: unknown): Patch => isContainer(value) ? [value] : value as Patch

const betweenObjects = (base: Values, next: Values): Patch | undefined => {
  const patch: Record<string, Patch> = {}
  let changed = false
  let kept = 0
  for (const key of Object.keys(next)) {
    if (next[key] === undefined) continue
    const before = own(base, key)
    if (before !== undefined) kept++
    const change = before === undefined ? whole(next[key]) : between(before, next[key])
    if (change === undefined) continue
    if (isRefusedKey(key)) throw new TypeError(`diff: the key ${key} is not allowed`)
    patch[key] = change
    changed = true
  }
  let removed = 0
  for (const key of Object.keys(base)) {
    if (base[key] === undefined || own(next, key) !== undefined) continue
    if (isRefusedKey(key)) throw new TypeError(`diff: the key ${key} is not allowed`)
    patch[key] = []
    removed++
  }
  // With no keys in common, replacing the object is smaller than listing the removals.
  if (removed > 0 && kept === 0) return [next]
  return changed || removed > 0 ? patch : undefined
}

const betweenArrays = (base: ReadonlyArray<unknown>, next: ReadonlyArray<unknown>): Patch | undefined => {
  if (base.length !== next.length) return [next]
  const patch: Record<string, Patch> = {}
  let changed = false
  for (let index = 0; index < next.length; index++) {
    const change = between(base[index], next[index])
    if (change === undefined) continue
    patch[index] = change
    changed = true
  }
  if (!changed) return undefined
  const replacement = [next] as const
  return weight(patch) < weight(replacement) ? patch : replacement
}

/** Estimates the value's size as MessagePack, in bytes. */
const weight = (value: unknown): number => {
  if (typeof value === "number") return Number.isInteger(value) ? (Math.abs(value) < 128 ? 1 : 3) : 9
  if (typeof value === "string" || value instanceof Uint8Array) return 1 + value.length
  if (!isContainer(value)) return 1
  let sum = 1
  if (Array.isArray(value)) {
    for (const item of value) sum += weight(item)
  } else {
    for (const key of Object.keys(value)) sum += 1 + key.length + weight((value as Values)[key])
  }
  return sum
}

/**
 * Applies a patch, so that `apply(base, diff(base, next))` equals `next`. `base` is not modified, and unchanged parts
 * are shared with it. Validate the result if the patch is untrusted. No patch can modify a prototype.
 * @throws PatchMisfit if the patch is malformed (see `isPatch`) or does not fit this base, for example because it
 * refers to a missing key or an index out of bounds.
 */
export const apply = <A>(base: A, patch: Patch): A => applyAt(base, patch, patchDepthMax) as A

const applyAt = (base: unknown, patch: Patch, depthLeft: number): unknown => {
  if (!isContainer(patch)) return patch
  if (isReplacement(patch)) {
    if (patch.length !== 1) throw new PatchMisfit("patch removes something other than an object key")
    return patch[0]
  }
  const keys = Object.keys(patch)
  if (keys.length === 0) return base
  if (depthLeft === 0) throw new PatchMisfit("patch is nested too deeply")
  if (!isContainer(base)) throw new PatchMisfit("patch descends into a value that is not an object or array")
  return Array.isArray(base)
    ? applyToArray(base, patch, keys, depthLeft - 1)
    : applyToObject(base as Values, patch, keys, depthLeft - 1)
}

const applyToArray = (
  base: ReadonlyArray<unknown>,
  patch: { readonly [key: string]: Patch },
  keys: ReadonlyArray<string>,
  depthLeft: number
): ReadonlyArray<unknown> => {
  const next = base.slice()
  for (const key of keys) {
    const index = Number(key)
    if (!(index >= 0 && index < base.length) || String(index) !== key || !Number.isInteger(index)) {
      throw new PatchMisfit(`patch changes index ${key} of an array of length ${base.length}`)
    }
    next[index] = applyAt(base[index], patch[key], depthLeft)
  }
  return next
}

const applyToObject = (
  base: Values,
  patch: { readonly [key: string]: Patch },
  keys: ReadonlyArray<string>,
  depthLeft: number
): Values => {
  const next: Record<string, unknown> = { ...base }
  for (const key of keys) {
    if (isRefusedKey(key)) throw new PatchMisfit(`patch changes the forbidden key ${key}`)
    const change = patch[key]
    const before = own(base, key)
    if (isContainer(change) && !(isReplacement(change) && change.length === 1) && before === undefined) {
      throw new PatchMisfit(`patch descends into or removes the missing key ${key}`)
    }
    if (isReplacement(change) && change.length === 0) delete next[key]
    else next[key] = applyAt(before, change, depthLeft)
  }
  return next
}

/**
 * Whether an untrusted value is a well-formed `Patch`: plain data without `undefined`, nested at most `patchDepthMax`
 * deep, and without the keys `__proto__`, `constructor` or `prototype`. Only `apply` checks whether it fits a base.
 */
export const isPatch = (value: unknown, isNumber: IsNumber = Number.isFinite): value is Patch =>
  isPatchWithin(value, patchDepthMax, false, isNumber)

type IsNumber = (value: unknown) => boolean

const isScalar = (value: unknown, isNumber: IsNumber): boolean =>
  value === null || typeof value === "boolean" || typeof value === "string" || isNumber(value) ||
  value instanceof Uint8Array

const isPatchWithin = (value: unknown, depthLeft: number, removable: boolean, isNumber: IsNumber): boolean => {
  if (!isContainer(value)) return isScalar(value, isNumber)
  if (Array.isArray(value)) {
    // The wrapper array does not count as a nesting level.
    return value.length === 0
      ? removable
      : value.length === 1 && isContainer(value[0]) && isPlainWithin(value[0], depthLeft, isNumber)
  }
  if (depthLeft === 0 || !isPlainObject(value)) return false
  for (const key of Object.keys(value)) {
    if (isRefusedKey(key) || !isPatchWithin(value[key], depthLeft - 1, true, isNumber)) return false
  }
  return true
}

const isPlainWithin = (value: unknown, depthLeft: number, isNumber: IsNumber): boolean => {
  if (!isContainer(value)) return isScalar(value, isNumber)
  if (depthLeft === 0) return false
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) {
      if (!isPlainWithin(value[index], depthLeft - 1, isNumber)) return false
    }
    return true
  }
  if (!isPlainObject(value)) return false
  for (const key of Object.keys(value)) {
    if (isRefusedKey(key) || !isPlainWithin(value[key], depthLeft - 1, isNumber)) return false
  }
  return true
}
