/**
 * Where the entries of a collection come from, as edits to its base. A cursor goes through the base once. Each edit
 * keeps some entries, and then skips some, inserts new ones, or fetches some from elsewhere. The rest is kept.
 */
import type { Run } from "../edits/Sources.ts"
import { type BitReader, type BitWriter, Unreadable } from "./Bits.ts"
import { Gaps, readGolomb, writeGolomb } from "./Gaps.ts"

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
  let [cursor, reused, added] = [0, 0, 0]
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
