/**
 * Structural deltas of plain data, which turn a client's current view into the next.
 *
 * A patch mirrors the part that changed. `{ players: { 3: { x: 4 } }, gone: [], list: [[1, 2]] }` sets player 3's `x`
 * to 4, removes the key `gone` and replaces `list` with `[1, 2]`. Everything else is shared by reference. Subtrees that
 * are `===` are skipped, so diffing two immutable states costs time only for what changed.
 *
 * Plain data means null, booleans, finite numbers, strings, bytes (`Uint8Array`), arrays and plain objects. A key whose
 * value is `undefined` counts as absent. Numbers are compared with `===`, so −0 equals 0.
 * Only the encoding `edits` has edits of arrays and bytes, and keeps the order of keys.
 */

import { bodyBytesMax } from "../../protocol/Frame.ts"
import * as ByteDiff from "./ByteDiff.ts"
import { sourcesOf } from "./edits/Lists.ts"
import { runsOf } from "./edits/Sources.ts"
import type { Encoding } from "./Encoding.ts"
import { isContainer, own, sameBytes } from "./StateHash.ts"

/**
 * A change to plain data:
 * - null, a boolean, a number, a string or bytes is the new value;
 * - `[value]` replaces the value with a new object or array;
 * - `[]` removes an object's key (not allowed at the top level or in an array);
 * - an object changes the given keys of an object or indices of an array; `{}` changes nothing;
 * - `["b", difference]` edits bytes (see `ByteDiff`);
 * - `["o", runs, patch]` patches an object, and then reorders its keys that are no integers. `runs` is as for an array;
 * - `["a", runs, gap, patch, gap, patch, …]` edits an array. `runs` has the start in the base (−1 for new entries) and
 *   the length of each run of the result. Each patch applies after `gap` unchanged entries, and each new entry has one.
 */
export type Patch =
  | null
  | boolean
  | number
  | string
  | Uint8Array
  | readonly []
  | readonly [replacement: unknown]
  | readonly ["b", difference: Uint8Array]
  | KeyMoves
  | ArrayEdits
  | { readonly [key: string]: Patch }

type KeyMoves = readonly ["o", runs: ReadonlyArray<number>, patch: { readonly [key: string]: Patch }]

type ArrayEdits = readonly ["a", runs: ReadonlyArray<number>, ...changes: ReadonlyArray<unknown>]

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

const isList = (patch: Patch): patch is Extract<Patch, ReadonlyArray<unknown>> => Array.isArray(patch)

/** Keys that could be used for prototype pollution. */
const isRefusedKey = (key: string): boolean => key === "__proto__" || key === "constructor" || key === "prototype"

/**
 * Returns the patch that turns `base` into `next`, or `{}` if they are equal. Objects are compared by key. In the encoding
 * `stored`, arrays are compared by index if they have the same length and that gives a smaller patch, and otherwise
 * replaced. The patch shares parts of `next` by reference.
 * @throws TypeError if a changed key is `__proto__`, `constructor` or `prototype`, which receivers reject.
 */
export const diff = (base: unknown, next: unknown, encoding: Encoding = "stored"): Patch => {
  const patch = between(base, next, encoding)
  // `??` would be wrong here, because null is a valid patch.
  return patch === undefined ? empty : patch
}

/** Like `diff`, but returns `undefined` if nothing changed. */
const between = (base: unknown, next: unknown, encoding: Encoding): Patch | undefined => {
  if (base === next || Object.is(base, next)) return undefined
  if (isContainer(base) && isContainer(next)) {
    const baseIsArray = Array.isArray(base)
    const nextIsArray = Array.isArray(next)
    if (baseIsArray && nextIsArray) return encoding === "stored" ? betweenArrays(base, next) : arrayEdits(base, next)
    if (!baseIsArray && !nextIsArray) return betweenObjects(base as Values, next as Values, encoding)
  }
  if (sameBytes(base, next)) return undefined
  return encoding === "edits" && base instanceof Uint8Array && next instanceof Uint8Array
    ? byteEdits(base, next)
    : whole(next)
}

/** A difference can repeat its base, so the size of the result needs a limit. */
const editedBytesMax = (base: Uint8Array, difference: Uint8Array): number =>
  Math.min(2 * base.length + difference.length, bodyBytesMax)

const byteEdits = (base: Uint8Array, next: Uint8Array): Patch => {
  const difference = ByteDiff.diff(base, next)
  const isUseful = difference !== null && difference.length + 3 < next.length &&
    next.length <= editedBytesMax(base, difference)
  return isUseful ? ["b", difference] : next
}

const whole = (value: unknown): Patch => isContainer(value) ? [value] : value as Patch

const betweenObjects = (base: Values, next: Values, encoding: Encoding): Patch | undefined => {
  const patch: Record<string, Patch> = {}
  let changed = false
  let kept = 0
  const keys = Object.keys(next)
  for (const key of keys) {
    if (next[key] === undefined) continue
    const before = own(base, key)
    if (before !== undefined) kept++
    const change = before === undefined ? whole(next[key]) : between(before, next[key], encoding)
    if (change === undefined) continue
    if (isRefusedKey(key)) throw new TypeError(`diff: the key ${key} is not allowed`)
    patch[key] = change
    changed = true
  }
  let removed = 0
  const known = Object.keys(base)
  for (const key of known) {
    if (base[key] === undefined || own(next, key) !== undefined) continue
    if (isRefusedKey(key)) throw new TypeError(`diff: the key ${key} is not allowed`)
    patch[key] = []
    removed++
  }
  // With no keys in common, replacing the object is smaller than listing the removals.
  if (removed > 0 && kept === 0) return [next]
  const isInOrder = encoding === "stored" || keys.every((key, at) => key === known[at])
  const runs = isInOrder ? [] : keyRuns(base, next)
  if (runs.length > 2) return ["o", runs, patch]
  return changed || removed > 0 ? patch : undefined
}

/** Engines keep integer keys in order by themselves. */
const namesOf = (value: Values): ReadonlyArray<string> =>
  Object.keys(value).filter((key) => value[key] !== undefined && String(Number(key) % 0xffff_ffff >>> 0) !== key)

/** Where the keys of `next` are in the patched base, which has the new ones last. One run means that they are in order. */
const keyRuns = (base: Values, next: Values): ReadonlyArray<number> => {
  const names = namesOf(next)
  const patched = new Set([...namesOf(base).filter((name) => own(next, name) !== undefined), ...names])
  const places = new Map([...patched].map((name, at) => [name, at]))
  return runsOf(names.map((name) => places.get(name)!)).flatMap(({ from, length }) => [from, length])
}

const betweenArrays = (base: ReadonlyArray<unknown>, next: ReadonlyArray<unknown>): Patch | undefined => {
  if (base.length !== next.length) return [next]
  const patch: Record<string, Patch> = {}
  let changed = false
  for (let index = 0; index < next.length; index++) {
    const change = between(base[index], next[index], "stored")
    if (change === undefined) continue
    patch[index] = change
    changed = true
  }
  if (!changed) return undefined
  const replacement = [next] as const
  return weight(patch) < weight(replacement) ? patch : replacement
}

/** Up to this many changes in place are smaller with their indices as keys. */
const indexedMax = 4

const arrayEdits = (base: ReadonlyArray<unknown>, next: ReadonlyArray<unknown>): Patch | undefined => {
  const sources = sourcesOf(base, next)
  const changes: Array<readonly [at: number, change: Patch]> = []
  let keepsObjects = false
  for (let at = 0; at < next.length; at++) {
    const from = sources[at]!
    const change = from < 0 ? whole(next[at] ?? null) : between(base[from], next[at], "edits")
    if (change !== undefined) changes.push([at, change])
    else keepsObjects ||= isContainer(next[at])
  }
  const runs = runsOf(sources).flatMap(({ from, length }) => [from, length])
  const isInPlace = base.length === next.length && runs.length <= 2 && runs[0] !== -1
  if (isInPlace && changes.length === 0) return undefined
  const patch: Patch = isInPlace && changes.length <= indexedMax
    ? Object.fromEntries(changes)
    : ["a", runs, ...changes.flatMap(([at, change], nth) => [nth === 0 ? at : at - changes[nth - 1]![0] - 1, change])]
  if (keepsObjects) return patch
  const size = weight(patch)
  return size < weight([next], size) ? patch : [next]
}

/** Estimates the value's size as MessagePack, in bytes. It may stop counting beyond `limit`. */
const weight = (value: unknown, limit = Infinity): number => {
  if (typeof value === "number") return Number.isInteger(value) ? (Math.abs(value) < 128 ? 1 : 3) : 9
  if (typeof value === "string" || value instanceof Uint8Array) return 1 + value.length
  if (!isContainer(value)) return 1
  let sum = 1
  if (Array.isArray(value)) {
    for (let at = 0; at < value.length && sum <= limit; at++) sum += weight(value[at], limit)
  } else {
    for (const key of Object.keys(value)) sum += 1 + key.length + weight((value as Values)[key], limit)
  }
  return sum
}

/**
 * Applies a patch, so that `apply(base, diff(base, next))` equals `next`. `base` is not modified, and unchanged parts
 * are shared with it. Validate the result if the patch is untrusted. No patch can modify a prototype.
 * `copies` is called with the approximate bytes of each container that is copied.
 * @throws PatchMisfit if the patch is malformed (see `isPatch`) or does not fit this base, for example because it
 * refers to a missing key or an index out of bounds.
 */
export const apply = <A>(base: A, patch: Patch, copies?: Copies): A => applyAt(base, patch, patchDepthMax, copies) as A

type Copies = ((bytes: number) => void) | undefined

const applyAt = (base: unknown, patch: Patch, depthLeft: number, copies: Copies): unknown => {
  if (!isContainer(patch)) return patch
  if (isList(patch)) {
    if (patch.length === 1) return patch[0]
    if (patch[0] === "a") return applyEdits(base, patch as ArrayEdits, depthLeft, copies)
    if (patch[0] === "o") return applyMoves(base, patch as KeyMoves, depthLeft, copies)
    if (patch[0] !== "b") throw new PatchMisfit("patch removes something other than an object key")
    const difference = patch[1] as Uint8Array
    const bytes = base instanceof Uint8Array ? ByteDiff.patch(base, difference, editedBytesMax(base, difference)) : null
    if (bytes === null) throw new PatchMisfit("patch edits bytes that the base lacks")
    copies?.(bytes.length)
    return bytes
  }
  const keys = Object.keys(patch)
  if (keys.length === 0) return base
  if (depthLeft === 0) throw new PatchMisfit("patch is nested too deeply")
  if (!isContainer(base)) throw new PatchMisfit("patch descends into a value that is not an object or array")
  copies?.(Array.isArray(base) ? 8 * base.length : 32 * Object.keys(base).length)
  return Array.isArray(base)
    ? applyToArray(base, patch, keys, depthLeft - 1, copies)
    : applyToObject(base as Values, patch, keys, depthLeft - 1, copies)
}

const applyMoves = (base: unknown, [, runs, patch]: KeyMoves, depthLeft: number, copies: Copies): Values => {
  const value = applyAt(base, patch, depthLeft, copies)
  if (!isContainer(value) || Array.isArray(value)) throw new PatchMisfit("patch reorders a value that is not an object")
  const names = namesOf(value as Values)
  const moved: Array<string> = []
  for (let run = 0; run < runs.length && moved.length <= names.length; run += 2) {
    for (const name of names.slice(runs[run], runs[run]! + runs[run + 1]!)) moved.push(name)
  }
  if (moved.length > names.length) throw new PatchMisfit("patch has an invalid run")
  const keys = [...new Set([...moved, ...Object.keys(value)])]
  copies?.(32 * keys.length)
  return Object.fromEntries(keys.map((key) => [key, (value as Values)[key]]))
}

const missing = Symbol()

/** No entry of the base is used twice, because a few patches could otherwise make a value of any size. */
const applyEdits = (base: unknown, patch: ArrayEdits, depthLeft: number, copies: Copies): ReadonlyArray<unknown> => {
  if (depthLeft === 0) throw new PatchMisfit("patch is nested too deeply")
  if (!Array.isArray(base)) throw new PatchMisfit("patch edits a value that is not an array")
  copies?.(8 * base.length)
  const [, runs] = patch
  const isUsed = new Uint8Array(base.length)
  const next: Array<unknown> = []
  let added = 0
  for (let run = 0; run < runs.length; run += 2) {
    const from = runs[run]!
    for (let step = 0; step < runs[run + 1]!; step++) {
      if (from < 0 ? ++added > patch.length : isUsed[from + step]++ !== 0) {
        throw new PatchMisfit("patch has an invalid run")
      }
      next.push(from < 0 ? missing : base[from + step])
    }
  }
  for (let change = 2, at = 0; change < patch.length; change += 2, at++) {
    at += patch[change] as number
    if (at >= next.length) throw new PatchMisfit(`patch changes index ${at} of an array of length ${next.length}`)
    next[at] = applyAt(next[at], patch[change + 1] as Patch, depthLeft - 1, copies)
  }
  if (added > 0 && next.includes(missing)) throw new PatchMisfit("patch inserts an entry without a value")
  return next
}

const applyToArray = (
  base: ReadonlyArray<unknown>,
  patch: { readonly [key: string]: Patch },
  keys: ReadonlyArray<string>,
  depthLeft: number,
  copies: Copies
): ReadonlyArray<unknown> => {
  const next = base.slice()
  for (const key of keys) {
    const index = Number(key)
    if (!(index >= 0 && index < base.length) || String(index) !== key || !Number.isInteger(index)) {
      throw new PatchMisfit(`patch changes index ${key} of an array of length ${base.length}`)
    }
    next[index] = applyAt(base[index], patch[key], depthLeft, copies)
  }
  return next
}

const applyToObject = (
  base: Values,
  patch: { readonly [key: string]: Patch },
  keys: ReadonlyArray<string>,
  depthLeft: number,
  copies: Copies
): Values => {
  const next: Record<string, unknown> = { ...base }
  for (const key of keys) {
    if (isRefusedKey(key)) throw new PatchMisfit(`patch changes the forbidden key ${key}`)
    const change = patch[key]
    const before = own(base, key)
    if (isContainer(change) && !(isList(change) && change.length === 1) && before === undefined) {
      throw new PatchMisfit(`patch descends into or removes the missing key ${key}`)
    }
    if (isList(change) && change.length === 0) delete next[key]
    else next[key] = applyAt(before, change, depthLeft, copies)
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
    if (value.length > 1) return isEdits(value, depthLeft, isNumber)
    // The wrapper array does not count as a nesting level.
    return value.length === 0
      ? removable
      : isContainer(value[0]) && isPlainWithin(value[0], depthLeft, isNumber)
  }
  if (depthLeft === 0 || !isPlainObject(value)) return false
  for (const key of Object.keys(value)) {
    if (isRefusedKey(key) || !isPatchWithin(value[key], depthLeft - 1, true, isNumber)) return false
  }
  return true
}

const isFrom = (least: number, value: unknown): boolean => Number.isInteger(value) && value as number >= least

const isRuns = (runs: unknown, firstStart: number): boolean =>
  Array.isArray(runs) && runs.length % 2 === 0 &&
  runs.every((value, at) => isFrom(at % 2 === 0 ? firstStart : 1, value))

const isEdits = ([kind, runs, ...changes]: ReadonlyArray<unknown>, depthLeft: number, isNumber: IsNumber): boolean => {
  if (kind === "b") return runs instanceof Uint8Array && changes.length === 0
  if (kind === "o") {
    return isRuns(runs, 0) && changes.length === 1 &&
      isContainer(changes[0]) && !Array.isArray(changes[0]) && isPatchWithin(changes[0], depthLeft, false, isNumber)
  }
  return kind === "a" && depthLeft > 0 && isRuns(runs, -1) && changes.length % 2 === 0
    && changes.every((value, at) =>
      at % 2 === 0 ? isFrom(0, value) : isPatchWithin(value, depthLeft - 1, false, isNumber)
    )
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
