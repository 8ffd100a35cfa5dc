/**
 * The entries of a list or record in the second edition, after its layout. A new entry is a delta against the one before
 * it. Of the others, only the changed ones are written.
 */
import type { Run } from "../edits/Sources.ts"
import type { BitReader, BitWriter } from "./Bits.ts"
import { Gaps } from "./Gaps.ts"
import { type Part, readChange, writeChange } from "./Part.ts"

/** Up to this many entries have a "changed" bit each. In longer collections, each change has its distance from the last. */
export const shortMax = 16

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
export const writeEntries = <A>(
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

export const readEntries = <A>(item: Part<A>, from: BitReader, runs: List<Run>, base: List<A>): List<A> => {
  const { isPaused } = from.steps
  if (base.length > shortMax) from.steps.isPaused = from.bits(1) === 1
  const kept = readKept(item, from, runs, base)
  const value = runs.some((run) => run.from < 0) ? withNew(item, from, runs, kept, base) : kept
  from.steps.isPaused = isPaused
  return value
}
