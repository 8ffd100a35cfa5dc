/** Distances between the places where a collection has changed. */
import { type BitReader, type BitWriter, Unreadable } from "./Bits.ts"

const lengthOf = (value: number): number => 32 - Math.clz32(value)

/** Writes a number below 2³⁰ in exponential Golomb code. One below 2^order takes `order + 1` bits. */
export const writeGolomb = (out: BitWriter, value: number, order: number): void => {
  const raised = value + (1 << order)
  const width = lengthOf(raised) - 1
  const zeros = width - order
  if (zeros + width < 30) return out.bits((raised << 1 | 1) << zeros, zeros + 1 + width)
  out.bits(1 << zeros, zeros + 1)
  out.bits(raised, width)
}

export const readGolomb = (from: BitReader, order: number, max: number): number => {
  let width = order
  while (from.bits(1) === 0) if (++width > 30) throw new Unreadable("invalid count")
  const value = (1 << width) + from.bits(width) - (1 << order)
  if (value > max) throw new Unreadable(`count ${value} exceeds ${max}`)
  return value
}

/** A code that adapts to the recent gaps: one bit each if every entry changes, and their logarithm if few do. */
export class Gaps {
  /** The moving average of the gaps' lengths, in sixteenths of a bit. */
  private level: number

  constructor(expected: number) {
    this.level = lengthOf(expected) << 4
  }

  /** Call `adapt` afterwards, unless the bits are discarded. */
  write(out: BitWriter, gap: number): void {
    writeGolomb(out, gap, this.level >> 4)
  }

  adapt(gap: number): void {
    this.level += (lengthOf(gap) << 4) - this.level >> 2
  }

  read(from: BitReader, max: number): number {
    const gap = readGolomb(from, this.level >> 4, max)
    this.adapt(gap)
    return gap
  }
}
