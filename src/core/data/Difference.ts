/**
 * The difference between two versions of plain data. Applying it gives exactly what encoding and decoding the later version
 * would, including the order of keys. Parts that the versions share are skipped, so neither may have been changed in place
 * (see `Copier`).
 *
 * Differences are stored, so their form never changes. Strings are always written whole, which lets a storage find an account
 * by searching for its bytes. A difference nests no deeper than its data, except for one level at an edit of bytes.
 */
import { bodyBytesMax } from "../../protocol/Frame.ts"
import { isRecord } from "../../protocol/Records.ts"
import * as ByteDiff from "./ByteDiff.ts"
import { byKey } from "./edits/Keyed.ts"
import { sourcesOf } from "./edits/Lists.ts"
import { type List, runsOf, type Sources } from "./edits/Sources.ts"
import { sameBytes } from "./StateHash.ts"

type Fields = { readonly [key: string]: unknown }

/**
 * Anything but an array is the new value. An array begins with its kind, and continues with:
 * - `newList`: the entries.
 * - `listEdit`: an order, and then each changed index with its difference.
 * - `recordEdit`: an order, the keys to remove, and then each changed key with its difference. New keys go to the end.
 * - `bytesEdit`: a `ByteDiff`.
 *
 * An order is null if nothing has moved. Otherwise it has the source (−1 for new entries) and the length of each run. The sources
 * of a list are its earlier indexes, and those of a record are the positions that its keys have after the changes.
 */
export type Difference = unknown

const newList = 0
const listEdit = 1
const recordEdit = 2
const bytesEdit = 3

/** The difference was not made for this base. */
export class Misfit extends Error {
  override readonly name = "Misfit"
}

// -------------------------------------------------------------------- comparing

/** No difference is `undefined`, because that is not plain data. */
const unchanged = undefined

const replacement = (value: unknown): Difference => Array.isArray(value) ? [newList, ...value] : value ?? null

const orderOf = (sources: Sources, length: number): ReadonlyArray<number> | null =>
  sources.length === length && sources.every((from, at) => from === at)
    ? null
    : runsOf(sources).flatMap((run) => [run.from, run.length])

/** Up to this many changed entries are not worth a search for ones that have moved. */
const changedInPlaceMax = 2

/** The changed indexes, or null if there are too many. */
const changedInPlace = (base: List, next: List): ReadonlyArray<number> | null => {
  if (base.length !== next.length) return null
  const changed: Array<number> = []
  for (let at = 0; at < next.length; at++) {
    if (base[at] !== next[at] && changed.push(at) > changedInPlaceMax) return null
  }
  return changed
}

const ofLists = (base: List, next: List): Difference => {
  const edit: Array<unknown> = [listEdit, null]
  const compare = (at: number, from: number): void => {
    const difference = from < 0 ? replacement(next[at]) : between(base[from], next[at])
    if (difference !== unchanged) edit.push(at, difference)
  }
  const changed = changedInPlace(base, next)
  if (changed !== null) {
    for (const at of changed) compare(at, at)
  } else {
    const sources = sourcesOf(base, next)
    edit[1] = orderOf(sources, base.length)
    for (let at = 0; at < next.length; at++) compare(at, sources[at]!)
  }
  return edit.length === 2 && edit[1] === null ? unchanged : edit
}

const isSameList = (a: List, b: List): boolean => a.length === b.length && a.every((entry, at) => entry === b[at])

/** JavaScript lists the keys that are array indexes first, wherever they were added, so this asks a real object. */
const keyOrderOf = (kept: ReadonlyArray<string>, added: ReadonlyArray<string>, wanted: List): Difference => {
  const appended = [...kept, ...added]
  if (isSameList(appended, wanted)) return null
  const keys = Object.keys(Object.fromEntries(appended.map((key) => [key, null])))
  return orderOf(byKey(keys, wanted, null), keys.length)
}

const ofRecords = (base: Fields, next: Fields): Difference => {
  const baseKeys = Object.keys(base)
  const keys = Object.keys(next)
  const hasSameKeys = isSameList(baseKeys, keys)
  const edit: Array<unknown> = [recordEdit, null, null]
  const added: Array<string> = []
  for (const key of keys) {
    const isNew = !hasSameKeys && !Object.hasOwn(base, key)
    const difference = isNew ? replacement(next[key]) : between(base[key], next[key])
    if (difference !== unchanged) edit.push(key, difference)
    if (isNew) added.push(key)
  }
  if (hasSameKeys) return edit.length === 3 ? unchanged : edit
  const removed = baseKeys.filter((key) => !Object.hasOwn(next, key))
  // An unrelated record takes fewer bytes whole.
  if (removed.length === baseKeys.length) return next
  edit[1] = keyOrderOf(baseKeys.filter((key) => Object.hasOwn(next, key)), added, keys)
  edit[2] = removed.length === 0 ? null : removed
  return edit
}

const ofBytes = (base: Uint8Array, next: Uint8Array): Difference => {
  if (sameBytes(base, next)) return unchanged
  const edit = ByteDiff.diff(base, next)
  return edit === null ? next : [bytesEdit, edit]
}

/** Undefined if the two are equal. */
export const between = (base: unknown, next: unknown): Difference => {
  if (base === next) return unchanged
  if (Array.isArray(next)) return Array.isArray(base) ? ofLists(base, next) : replacement(next)
  if (next instanceof Uint8Array) return base instanceof Uint8Array ? ofBytes(base, next) : next
  return isRecord(next) && isRecord(base) ? ofRecords(base, next) : replacement(next)
}

// -------------------------------------------------------------------- applying

const misfit = (): never => {
  throw new Misfit("The difference does not fit its base.")
}

const isIndex = (value: unknown, end: number): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) < end

/** `newMax` is the most entries that may be new. They are left undefined. */
const reordered = <A>(entries: ReadonlyArray<A>, order: unknown, newMax: number): Array<A> => {
  if (!Array.isArray(order)) return misfit()
  const result: Array<A> = []
  for (let at = 0; at < order.length; at += 2) {
    const from: unknown = order[at]
    const length: unknown = order[at + 1]
    if (!isIndex(length, entries.length + newMax - result.length + 1)) return misfit()
    if (from === -1) result.length += length
    else if (!isIndex(from, entries.length - length + 1)) return misfit()
    else for (let offset = 0; offset < length; offset++) result.push(entries[from + offset]!)
  }
  return result
}

const editedList = (base: unknown, edit: List, isOwned: boolean): List => {
  if (!Array.isArray(base)) return misfit()
  const order = edit[1]
  const list: Array<unknown> = order !== null ? reordered(base, order, edit.length / 2) : isOwned ? base : base.slice()
  for (let at = 2; at < edit.length; at += 2) {
    const index = edit[at]
    if (!isIndex(index, list.length)) return misfit()
    list[index] = applied(list[index], edit[at + 1], isOwned)
  }
  return order !== null && list.includes(undefined) ? misfit() : list
}

const editedRecord = (base: unknown, edit: List, isOwned: boolean): Fields => {
  const [, order, removed] = edit
  if (!isRecord(base) || !(removed === null || Array.isArray(removed))) return misfit()
  const record: Record<string, unknown> = isOwned ? base : Object.assign({}, base)
  for (const key of removed ?? []) delete record[key]
  for (let at = 3; at < edit.length; at += 2) {
    const key = edit[at]
    if (typeof key !== "string" || key === "__proto__") return misfit()
    record[key] = applied(Object.hasOwn(record, key) ? record[key] : undefined, edit[at + 1], isOwned)
  }
  if (order === null) return record
  const keys = Object.keys(record)
  const ordered = reordered(keys, order, 0)
  if (ordered.includes(undefined!) || new Set(ordered).size !== keys.length) return misfit()
  return Object.fromEntries(ordered.map((key) => [key, record[key]]))
}

/**
 * The value after a decoded difference, which it may include. It shares the rest with `base`. If that `isOwned` by the caller,
 * it is changed in place instead.
 *
 * @throws Misfit
 */
export const applied = (base: unknown, difference: Difference, isOwned = false): unknown => {
  if (!Array.isArray(difference)) return difference === undefined ? misfit() : difference
  switch (difference[0]) {
    case newList:
      return difference.slice(1)
    case listEdit:
      return editedList(base, difference, isOwned)
    case recordEdit:
      return editedRecord(base, difference, isOwned)
    case bytesEdit:
      return base instanceof Uint8Array && difference[1] instanceof Uint8Array
        ? ByteDiff.patch(base, difference[1], bodyBytesMax) ?? misfit()
        : misfit()
    default:
      return misfit()
  }
}
