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
  /**
   * The value as the reader will decode it. Absent if the encoding is lossless. `known` is the result for `before`, and
   * supplies the parts that the value shares with it.
   */
  readonly held?: (value: A, before?: A, known?: A) => A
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
