/** Lists and records in both editions. They differ only in deltas, which the second edition writes as edits. */
import { byKey } from "../edits/Keyed.ts"
import { sourcesOf } from "../edits/Lists.ts"
import { type Run, runsOf } from "../edits/Sources.ts"
import { type BitReader, type BitWriter, Unreadable } from "./Bits.ts"
import * as Collections from "./Collections.ts"
import { type Entries, isIndex, readKey, sameKeys, writeKey } from "./Collections.ts"
import { readEntries, shortMax, writeEntries } from "./Entries.ts"
import { readLayout, writeLayout } from "./Layout.ts"
import { type Part, writeChange } from "./Part.ts"

/** The approximate memory that an entry takes. */
const listEntryBytes = 8
const recordEntryBytes = 64

export const list = <A>(item: Part<A>): Part<ReadonlyArray<A>> => {
  const first = Collections.list(item)
  const edits = {
    write: (out: BitWriter, value: ReadonlyArray<A>, base: ReadonlyArray<A>): boolean => {
      const runs = runsOf(sourcesOf(base, value))
      const isMoved = writeLayout(out, runs, base.length)
      return writeEntries(item, out, runs, value, base) || isMoved
    }
  }
  return {
    ...first,
    write: (out, value, base) => {
      if (out.edition === 1 || base === undefined || !Array.isArray(value)) return first.write(out, value, base)
      return out.memo !== null && base.length > shortMax
        ? out.memo.write(edits, out, value, base)
        : edits.write(out, value, base)
    },
    read: (from, base) => {
      if (from.edition === 1 || base === undefined) return first.read(from, base)
      from.copies(base.length * listEntryBytes)
      return readEntries(item, from, readLayout(from, base.length), base)
    }
  }
}

type Keys = ReadonlyArray<string>

/** A record as two lists, in an order that both ends agree on. */
interface Table<A> {
  /** The keys in the record's own order. */
  readonly listed: Keys
  readonly keys: Keys
  readonly values: ReadonlyArray<A>
}

/** Engines list these keys first, and in order. */
const isSmallIndex = (key: string): boolean => key.length < 10 && isIndex(key)

const indexCount = (keys: Keys): number =>
  keys.length === 0 || (isSmallIndex(keys[keys.length - 1]!))
    ? keys.length
    : keys.findIndex((key) => !isSmallIndex(key))

/** Small integers in order, and then the other keys sorted. Starting from those of the base makes sorting linear. */
const sortedKeys = (value: object, listed: Keys, base?: Table<unknown>): Keys => {
  const count = indexCount(listed)
  if (count === listed.length) return listed
  if (base === undefined) return listed.slice(0, count).concat(listed.slice(count).sort())
  if (sameKeys(listed, base.listed)) return base.keys
  const sources = byKey(base.listed, listed, null)
  const kept = base.keys.slice(indexCount(base.keys)).filter((key) => Object.hasOwn(value, key))
  return listed.slice(0, count).concat(kept.concat(listed.filter((_, at) => at >= count && sources[at]! < 0)).sort())
}

const tableOf = <A>(
  value: Entries<A>,
  isOrdered: boolean,
  base?: Table<A>,
  listed: Keys = Object.keys(value)
): Table<A> => {
  const keys = isOrdered ? listed : sortedKeys(value, listed, base)
  return { listed, keys, values: keys.map((key) => value[key]!) }
}

const writeTable = <A>(item: Part<A>, out: BitWriter, { keys, values }: Table<A>, base: Table<A>): boolean => {
  const runs = runsOf(byKey(base.keys, keys, null))
  const isMoved = writeLayout(out, runs, base.keys.length)
  let at = 0
  for (const { from, length } of runs) {
    for (let place = at, end = from < 0 ? at + length : at; place < end; place++) {
      writeKey(out, keys[place]!, keys[place - 1])
    }
    at += length
  }
  return writeEntries(item, out, runs, values, base.values) || isMoved
}

/** A faster `writeTable` for a short record that has kept its keys. */
const writeUnmoved = <A>(item: Part<A>, out: BitWriter, keys: Keys, value: Entries<A>, base: Entries<A>): boolean => {
  let changed = false
  out.bits(0, 1)
  for (const key of keys) if (writeChange(item, out, value[key]!, base[key]!)) changed = true
  return changed
}

const readKeys = (from: BitReader, runs: ReadonlyArray<Run>, known: Keys, isKey: (key: string) => boolean): Keys => {
  const keys: Array<string> = []
  for (const run of runs) {
    for (let step = 0; step < run.length; step++) {
      const key = run.from < 0 ? readKey(from, keys.at(-1)) : known[run.from + step]!
      if (key === "__proto__" || (run.from < 0 && !isKey(key))) throw new Unreadable("invalid key")
      keys.push(key)
    }
  }
  return keys
}

/** `isKey` checks a key against the schema. The order of the keys is kept only if the record `isOrdered`. */
export const record = <A>(isKey: (key: string) => boolean, item: Part<A>, isOrdered: boolean): Part<Entries<A>> => {
  const first = Collections.record(isKey, item, isOrdered)
  /** Listing a large record's keys takes longer than all the rest, and each value is the next base. */
  const tables = new WeakMap<object, Table<A>>()
  const remembered = (value: Entries<A>, table: Table<A>): Table<A> => {
    if (table.keys.length > shortMax) tables.set(value, table)
    return table
  }
  const edits = { write: (out: BitWriter, value: Table<A>, base: Table<A>) => writeTable(item, out, value, base) }
  return {
    ...first,
    write: (out, value, base) => {
      if (out.edition === 1 || base === undefined || typeof value !== "object" || value === null) {
        return first.write(out, value, base)
      }
      const known = tables.get(value)
      const listed = known?.listed ?? Object.keys(value)
      if (listed.length <= shortMax && sameKeys(listed, Object.keys(base))) {
        return writeUnmoved(item, out, isOrdered ? listed : sortedKeys(value, listed), value, base)
      }
      const before = tables.get(base) ?? remembered(base, tableOf(base, isOrdered))
      const after = known ?? remembered(value, tableOf(value, isOrdered, before, listed))
      return out.memo !== null && before.keys.length > shortMax
        ? out.memo.write(edits, out, after, before)
        : edits.write(out, after, before)
    },
    read: (from, base) => {
      if (from.edition === 1 || base === undefined) return first.read(from, base)
      const before = tableOf(base, isOrdered)
      from.copies(before.keys.length * recordEntryBytes)
      const runs = readLayout(from, before.keys.length)
      const keys = readKeys(from, runs, before.keys, isKey)
      const value: Entries<A> = {}
      readEntries(item, from, runs, before.values).forEach((entry, at) => {
        if (Object.hasOwn(value, keys[at]!)) throw new Unreadable("invalid key")
        value[keys[at]!] = entry
      })
      return value
    }
  }
}
