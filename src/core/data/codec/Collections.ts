/**
 * Arrays and records, with the deltas of the encoding `stored`.
 *
 * Entries of one collection are often alike, so an entry that the base lacks is encoded as a delta
 * against the previous entry. Every entry but the first thus takes at least one bit, which lets the reader reject false
 * lengths.
 */
import { type BitReader, type BitWriter, Unreadable } from "./Bits.ts"
import { readWhole, writeWhole } from "./Numbers.ts"
import { type Part, readChange, writeChange } from "./Part.ts"
import { text } from "./Texts.ts"

/** Reads a collection's length, given that `known` entries are in the base. */
export const readLength = (from: BitReader, known: number): number => {
  const length = readWhole(from, known)
  if (length < 0 || length > known + from.left + 1) throw new Unreadable("declared length exceeds the message")
  return length
}

/** How many objects were dropped from the front of a list, as happens in a sliding window of events. */
const goneOf = (base: ReadonlyArray<unknown>, value: ReadonlyArray<unknown>): number =>
  typeof value[0] === "object" ? Math.max(0, base.indexOf(value[0])) : 0

const none: ReadonlyArray<never> = []

export const list = <A>(item: Part<A>): Part<ReadonlyArray<A>> => ({
  shape: `[${item.shape}]`,
  write: (out, value, base) => {
    if (!Array.isArray(value)) throw new TypeError(`${String(value)} is not an array`)
    const gone = base === undefined ? 0 : goneOf(base, value)
    const known = base === undefined ? none : gone === 0 ? base : base.slice(gone)
    let changed = base === undefined || gone > 0 || known.length !== value.length
    if (base !== undefined) out.bits(changed ? 1 : 0, 1)
    if (base !== undefined && changed) writeWhole(out, gone, 0)
    if (changed) writeWhole(out, value.length, known.length)
    for (let at = 0; at < value.length; at++) {
      if (at < known.length) changed = writeChange(item, out, value[at], known[at]!) || changed
      else if (at > 0) writeChange(item, out, value[at], value[at - 1])
      else item.write(out, value[at], undefined)
    }
    return changed
  },
  read: (from, base) => {
    let known = base ?? none
    let length = known.length
    if (base === undefined || from.bits(1) === 1) {
      if (base !== undefined) known = base.slice(readWhole(from, 0))
      length = readLength(from, known.length)
    }
    const value: Array<A> = []
    for (let at = 0; at < length; at++) {
      if (at < known.length) value.push(readChange(item, from, known[at]!))
      else value.push(at > 0 ? readChange(item, from, value[at - 1]!) : item.read(from, undefined))
    }
    return value
  }
})

// --- records ---------------------------------------------------------------------------------------------------------

export interface Entries<A> {
  [key: string]: A
}

export const isIndex = (key: string): boolean => String(Number(key) >>> 0) === key

/**
 * The keys in a canonical order: numerically if all are integers, such as seats, and otherwise by UTF-16 code units.
 */
const canonicalKeys = (value: object): ReadonlyArray<string> => {
  const keys = Object.keys(value)
  return keys.length === 0 || isIndex(keys[keys.length - 1]!) ? keys : keys.sort()
}

export const sameKeys = (a: ReadonlyArray<string>, b: ReadonlyArray<string>): boolean => {
  for (let at = 0; at < a.length; at++) if (a[at] !== b[at]) return false
  return a.length === b.length
}

/** Writes a key. Integer keys are encoded as the difference from the previous key. */
export const writeKey = (out: BitWriter, key: string, before: string | undefined): void => {
  if (key === "__proto__") throw new TypeError("__proto__ is not allowed as a key")
  const isNumber = isIndex(key)
  out.bits(isNumber ? 1 : 0, 1)
  if (isNumber) writeWhole(out, Number(key), numberOf(before))
  else text.write(out, key, before)
}

export const readKey = (from: BitReader, before: string | undefined): string =>
  from.bits(1) === 1 ? String(readWhole(from, numberOf(before))) : text.read(from, before)

const numberOf = (key: string | undefined): number => key !== undefined && isIndex(key) ? Number(key) : 0

const newEntries = <A>(isKey: (key: string) => boolean, item: Part<A>) => {
  /** Writes the entries that the base lacks. `last` is the key of the last entry already written, if any. */
  const writeNew = (out: BitWriter, value: Entries<A>, keys: ReadonlyArray<string>, last: string | undefined): void => {
    writeWhole(out, keys.length, 0)
    let before = last
    for (const key of keys) {
      writeKey(out, key, before)
      if (before === undefined) item.write(out, value[key]!, undefined)
      else writeChange(item, out, value[key]!, value[before]!)
      before = key
    }
  }
  const readNew = (from: BitReader, value: Entries<A>, last: string | undefined): void => {
    let before = last
    for (let left = readLength(from, 0); left > 0; left--) {
      const key = readKey(from, before)
      if (key === "__proto__" || Object.hasOwn(value, key) || !isKey(key)) throw new Unreadable("invalid key")
      value[key] = before === undefined ? item.read(from, undefined) : readChange(item, from, value[before]!)
      before = key
    }
  }
  return { readNew, writeNew }
}

/**
 * A record with any string keys except `__proto__`. `isKey` checks a key against the schema. If the record `isOrdered`, an
 * entry that has moved is removed and added again.
 */
export const record = <A>(isKey: (key: string) => boolean, item: Part<A>, isOrdered = false): Part<Entries<A>> => {
  const keysOf = isOrdered ? Object.keys : canonicalKeys
  const { readNew, writeNew } = newEntries(isKey, item)
  return {
    shape: `<${item.shape}>`,
    write: (out, value, base) => {
      if (typeof value !== "object" || value === null) throw new TypeError(`${String(value)} is not a record`)
      const keys = Object.keys(value)
      if (base === undefined) {
        writeNew(out, value, keys, undefined)
        return true
      }
      const known = keysOf(base)
      const isOther = !sameKeys(keys, known) && !sameKeys(keysOf(value), known)
      out.bits(isOther ? 1 : 0, 1)
      let changed = isOther
      let last: string | undefined
      let kept = 0
      for (const key of known) {
        const stays = !isOther || (isOrdered ? keys[kept] === key : Object.hasOwn(value, key))
        if (isOther) out.bits(stays ? 1 : 0, 1)
        if (!stays) continue
        if (writeChange(item, out, value[key]!, base[key]!)) changed = true
        last = key
        kept++
      }
      if (isOther) {
        writeNew(
          out,
          value,
          keys.filter((key, at) => isOrdered ? at >= kept : !Object.hasOwn(base, key)),
          last
        )
      }
      return changed
    },
    read: (from, base) => {
      const value: Entries<A> = {}
      const isOther = base === undefined || from.bits(1) === 1
      let last: string | undefined
      for (const key of base === undefined ? none : keysOf(base)) {
        if (isOther && from.bits(1) === 0) continue
        value[key] = readChange(item, from, base![key]!)
        last = key
      }
      if (isOther) readNew(from, value, last)
      return value
    }
  }
}
