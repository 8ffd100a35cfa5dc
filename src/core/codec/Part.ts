import type { BitReader, BitWriter } from "./Bits.ts"

/** The encoder and decoder for one schema or sub-schema. */
// oxlint-disable-next-line typescript/no-explicit-any -- the schema that built the part determines its type
export interface Part<A = any> {
  /** A textual description of the encoding. Parts with the same shape are compatible. */
  readonly shape: string
  /**
   * Writes `value` as a delta against `base`, or in full if `base` is undefined. Returns false if the two are equal, in
   * which case the caller must discard whatever was written.
   * @throws TypeError for a value that does not match the schema and that the reader could not detect.
   */
  readonly write: (out: BitWriter, value: A, base: A | undefined) => boolean
  /** Reads a value, given the same base, and shares unchanged parts with it. Throws `Unreadable`. */
  readonly read: (from: BitReader, base: A | undefined) => A
  /** The value as the reader will decode it. Absent if the encoding is lossless. */
  readonly held?: (value: A) => A
}

type Entries = { [key: string]: unknown }

/** Maps the given entries of a struct, list or record. Returns the same object if none of them changes. */
export const withEntries = <A extends object>(
  value: A,
  keys: ReadonlyArray<string>,
  other: (entry: unknown, key: string) => unknown
): A => {
  let next: Entries | null = null
  for (const key of keys) {
    const before = (value as Entries)[key]
    const after = before === undefined ? before : other(before, key)
    if (after === before) continue
    next ??= (Array.isArray(value) ? [...value] : { ...value }) as Entries
    next[key] = after
  }
  return (next ?? value) as A
}

const heldList = (list: ReadonlyArray<unknown>, held: (entry: unknown) => unknown): ReadonlyArray<unknown> => {
  let next: Array<unknown> | null = null
  for (let at = 0; at < list.length; at++) {
    const entry = list[at] === undefined ? undefined : held(list[at])
    if (entry !== list[at]) (next ??= list.slice())[at] = entry
  }
  return next ?? list
}

/** Lifts an item's `held` to a list or record of such items. */
export const heldEach = <A extends object>({ held }: Part): { readonly held?: (value: A) => A } =>
  held === undefined
    ? {}
    : {
      held: (value) => Array.isArray(value) ? heldList(value, held) as A : withEntries(value, Object.keys(value), held)
    }

/** Writes a "changed" bit, followed by the delta if it is set. */
export const writeChange = <A>(part: Part<A>, out: BitWriter, value: A, base: A): boolean => {
  const { at } = out
  out.bits(1, 1)
  if (!Object.is(value, base) && part.write(out, value, base)) return true
  out.at = at
  out.bits(0, 1)
  return false
}

export const readChange = <A>(part: Part<A>, from: BitReader, base: A): A =>
  from.bits(1) === 0 ? base : part.read(from, base)
