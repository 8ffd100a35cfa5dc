/** Lists and records in both encodings. They differ only in deltas, which `stored` writes by index. */
import { byKey } from "../edits/Keyed.ts"
import { type Run, runsOf } from "../edits/Sources.ts"
import { type BitReader, type BitWriter, Unreadable } from "./Bits.ts"
import * as Collections from "./Collections.ts"
import { type Entries, isIndex, readKey, sameKeys, writeKey } from "./Collections.ts"
import { Gaps, readGolomb, writeGolomb } from "./Gaps.ts"
import { type Part, readChange, writeChange } from "./Part.ts"
import { heldEach } from "./Rounding.ts"
import type { CodecTools } from "./Tools.ts"

// -------------------------------------------------------------------- layout

// Where the entries of a collection come from, as edits to its base. A cursor goes through the base once. Each edit
// keeps some entries, and then skips some, inserts new ones, or fetches some from elsewhere. The rest is kept.

interface Edit extends Run {
  readonly kept: number
}

/** Values of an edit's `from` that are not indexes. */
const inserted = -1
const skipped = -2

/** Whether the next few runs need more of the entries before this run than it has itself. */
const isEarly = (runs: ReadonlyArray<Run>, at: number, cursor: number): boolean => {
  const run = runs[at]!
  let passed = 0
  for (let later = at + 1; later < runs.length && later <= at + 4; later++) {
    const { from, length } = runs[later]!
    if (from >= cursor && from < run.from) passed += length
  }
  return passed > run.length
}

const editsOf = (runs: ReadonlyArray<Run>, known: number): ReadonlyArray<Edit> => {
  const edits: Array<Edit> = []
  let cursor = 0
  let kept = 0
  for (let at = 0; at < runs.length; at++) {
    const { from, length } = runs[at]!
    if (from < cursor || (from > cursor && isEarly(runs, at, cursor))) {
      edits.push({ kept, from, length })
      kept = 0
      continue
    }
    if (from > cursor) edits.push({ kept, from: skipped, length: from - cursor })
    kept = length
    cursor = from + length
  }
  if (cursor < known) edits.push({ kept, from: skipped, length: known - cursor })
  return edits
}

const indexWidth = (known: number): number => 32 - Math.clz32(Math.max(known - 1, 0))

/** `known` is the length of the base. Returns false, after one bit, if all entries have stayed in their places. */
export const writeLayout = (out: BitWriter, runs: ReadonlyArray<Run>, known: number): boolean => {
  const edits = editsOf(runs, known)
  out.bits(edits.length === 0 ? 0 : 1, 1)
  if (edits.length === 0) return false
  writeGolomb(out, edits.length - 1, 0)
  const gaps = new Gaps(known / edits.length >> 1)
  for (const { from, kept, length } of edits) {
    gaps.write(out, kept)
    gaps.adapt(kept)
    if (from === skipped) out.bits(0, 1)
    else out.bits(from === inserted ? 1 : 3, 2)
    if (from >= 0) out.bits(from, indexWidth(known))
    writeGolomb(out, length - 1, 0)
  }
  return true
}

/** The runs lie within the base and are no longer than it, and the message has a bit for each new entry but one. */
export const readLayout = (from: BitReader, known: number): ReadonlyArray<Run> => {
  if (from.bits(1) === 0) return [{ from: 0, length: known }]
  const count = readGolomb(from, 0, 3 * known) + 1
  const gaps = new Gaps(known / count >> 1)
  const runs: Array<Run> = []
  let cursor = 0
  let reused = 0
  let added = 0
  const take = (start: number, length: number): number => {
    if (start === inserted) added += length
    else reused += length
    if (length > 0) runs.push({ from: start, length })
    return length
  }
  for (let left = count; left > 0; left--) {
    cursor += take(cursor, gaps.read(from, known - cursor))
    if (from.bits(1) === 0) cursor += readGolomb(from, 0, known - cursor - 1) + 1
    else {
      const start = from.bits(1) === 0 ? inserted : from.bits(indexWidth(known))
      take(start, readGolomb(from, 0, start === inserted ? from.left : known - start - 1) + 1)
    }
  }
  take(cursor, known - cursor)
  if (reused > known) throw new Unreadable("edits repeat entries of the base")
  if (added > from.left + 1) throw new Unreadable("declared length exceeds the message")
  return runs
}

// -------------------------------------------------------------------- entries

// The entries of a list or record in the encoding `edits`, after its layout. A new entry is a delta against the one before
// it. Of the others, only the changed ones are written.

/** Up to this many entries have a "changed" bit each. In longer collections, each change has its distance from the last. */
const shortMax = 16

type List<A> = ReadonlyArray<A>

const writeShort = <A>(item: Part<A>, out: BitWriter, runs: List<Run>, value: List<A>, base: List<A>): boolean => {
  let at = 0
  let changed = false
  for (const { from, length } of runs) {
    for (let step = 0, count = from < 0 ? 0 : length; step < count; step++) {
      if (writeChange(item, out, value[at + step]!, base[from + step]!)) changed = true
    }
    at += length
  }
  return changed
}

const writeLong = <A>(item: Part<A>, out: BitWriter, runs: List<Run>, value: List<A>, base: List<A>): boolean => {
  const { memo } = out
  const gaps = new Gaps(base.length >> 5)
  let at = 0
  let gap = 0
  let changed = false
  for (const { from, length } of runs) {
    for (let step = 0, count = from < 0 ? 0 : length; step < count; step++, gap++) {
      const after = value[at + step]!
      const before = base[from + step]!
      if (Object.is(after, before)) continue
      const start = out.at
      gaps.write(out, gap)
      if (
        memo !== null && typeof after === "object"
          ? memo.write(item, out, after, before)
          : item.write(out, after, before)
      ) {
        gaps.adapt(gap)
        gap = -1
        changed = true
      } else out.at = start
    }
    at += length
  }
  if (gap > 0) gaps.write(out, gap)
  return changed
}

/** Returns whether any entry differs from its source. */
const writeEntries = <A>(
  item: Part<A>,
  out: BitWriter,
  runs: List<Run>,
  value: List<A>,
  base: List<A>
): boolean => {
  const { isPaused } = out.steps
  const isLong = base.length > shortMax
  if (isLong) {
    out.steps.isPaused = out.memo !== null
    out.bits(out.steps.isPaused ? 1 : 0, 1)
  }
  const changed = isLong ? writeLong(item, out, runs, value, base) : writeShort(item, out, runs, value, base)
  let at = 0
  for (const { from, length } of runs) {
    for (let place = at, end = from < 0 ? at + length : at; place < end; place++) {
      if (place === 0 && base.length === 0) item.write(out, value[0]!, undefined)
      else writeChange(item, out, value[place]!, place === 0 ? base[0]! : value[place - 1]!)
    }
    at += length
  }
  out.steps.isPaused = isPaused
  return changed
}

const readKept = <A>(item: Part<A>, from: BitReader, runs: List<Run>, base: List<A>): List<A> => {
  const kept = runs[0]?.from === 0 ? base.slice(0, runs[0].length) : []
  for (const run of runs[0]?.from === 0 ? runs.slice(1) : runs) {
    for (let step = 0; run.from >= 0 && step < run.length; step++) kept.push(base[run.from + step]!)
  }
  if (base.length <= shortMax) return kept.map((before) => readChange(item, from, before))
  const gaps = new Gaps(base.length >> 5)
  for (let at = 0; at < kept.length; at++) {
    at += gaps.read(from, kept.length - at)
    if (at < kept.length) kept[at] = item.read(from, kept[at])
  }
  return kept
}

const withNew = <A>(item: Part<A>, from: BitReader, runs: List<Run>, kept: List<A>, base: List<A>): List<A> => {
  const value: Array<A> = []
  let at = 0
  for (const run of runs) {
    for (let left = run.length; left > 0; left--) {
      if (run.from >= 0) value.push(kept[at++]!)
      else if (value.length > 0) value.push(readChange(item, from, value[value.length - 1]!))
      else value.push(base.length > 0 ? readChange(item, from, base[0]!) : item.read(from, undefined))
    }
  }
  return value
}

const readEntries = <A>(item: Part<A>, from: BitReader, runs: List<Run>, base: List<A>): List<A> => {
  const { isPaused } = from.steps
  if (base.length > shortMax) from.steps.isPaused = from.bits(1) === 1
  const kept = readKept(item, from, runs, base)
  const value = runs.some((run) => run.from < 0) ? withNew(item, from, runs, kept, base) : kept
  from.steps.isPaused = isPaused
  return value
}

// -------------------------------------------------------------------- lists and records

/** The approximate memory that an entry takes. */
const listEntryBytes = 8
const recordEntryBytes = 64

export const list = <A>(item: Part<A>, tools: CodecTools): Part<ReadonlyArray<A>> => {
  const first = Collections.list(item)
  const edits = {
    write: (out: BitWriter, value: ReadonlyArray<A>, base: ReadonlyArray<A>): boolean => {
      const runs = runsOf(tools.sourcesOf(base, value))
      const isMoved = writeLayout(out, runs, base.length)
      return writeEntries(item, out, runs, value, base) || isMoved
    }
  }
  return {
    ...first,
    ...heldEach(item, tools),
    write: (out, value, base) => {
      if (out.encoding === "stored" || base === undefined || !Array.isArray(value)) return first.write(out, value, base)
      return out.memo !== null && base.length > shortMax
        ? out.memo.write(edits, out, value, base)
        : edits.write(out, value, base)
    },
    read: (from, base) => {
      if (from.encoding === "stored" || base === undefined) return first.read(from, base)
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
export const record = <A>(
  isKey: (key: string) => boolean,
  item: Part<A>,
  isOrdered: boolean,
  tools: CodecTools
): Part<Entries<A>> => {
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
    ...heldEach(item, tools),
    write: (out, value, base) => {
      if (out.encoding === "stored" || base === undefined || typeof value !== "object" || value === null) {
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
      if (from.encoding === "stored" || base === undefined) return first.read(from, base)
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
