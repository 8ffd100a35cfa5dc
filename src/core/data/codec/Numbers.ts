/**
 * Number encodings. Small ranges use a fixed width. Other numbers use a variable-width difference from the base, or
 * from 0 if there is no base. As in deltas and state hashes, −0 is treated as 0.
 */
import type { Packing } from "../../../protocol/Wire.ts"
import { type BitReader, type BitWriter, Unreadable } from "./Bits.ts"
import type { Part } from "./Part.ts"

/** The number of bits needed to distinguish `values` values. */
export const widthOf = (values: number): number => {
  let width = 0
  while (2 ** width < values) width++
  return width
}

/** The possible widths of a difference. For a larger one, the value itself is written. */
const widths = [3, 12, 24] as const

/** The encoding `edits` has more widths. The fourth and later ones are chosen by further bits, in unary. */
const finerWidths = [3, 7, 12, 15, 22, 30] as const

const writeFiner = (out: BitWriter, value: number, difference: number): void => {
  const size = Math.abs(difference)
  const sign = difference < 0 ? 4 : 0
  let kind = 0
  while (kind < finerWidths.length && size >= 1 << finerWidths[kind]!) kind++
  if (kind < 3) return out.bits(size << 3 | sign | kind, finerWidths[kind]! + 3)
  if (kind < finerWidths.length) {
    out.bits(1 << kind | sign | 3, kind + 1)
    return out.bits(size, finerWidths[kind]!)
  }
  out.bits(value < 0 ? 7 : 3, kind)
  out.wide(Math.abs(value), 53)
}

/** Writes an integer as its difference from `base`. Both must be between −2⁵³ and 2⁵³. */
export const writeWhole = (out: BitWriter, value: number, base: number): void => {
  const difference = value - base
  if (out.encoding === "edits") return writeFiner(out, value, difference)
  const size = Math.abs(difference)
  const kind = size < 2 ** 3 ? 0 : size < 2 ** 12 ? 1 : size < 2 ** 24 ? 2 : 3
  if (kind !== 3) return out.bits(size << 3 | (difference < 0 ? 4 : 0) | kind, widths[kind] + 3)
  out.bits(value < 0 ? 7 : 3, 3)
  out.wide(Math.abs(value), 53)
}

export const readWhole = (from: BitReader, base: number): number => {
  const head = from.bits(3)
  const known: ReadonlyArray<number> = from.encoding === "stored" ? widths : finerWidths
  let kind = head & 3
  while (kind >= 3 && kind < known.length && from.bits(1) === 0) kind++
  const size = kind < known.length ? from.bits(known[kind]!) : from.wide(53)
  return (kind < known.length ? base : 0) + (head & 4 ? -size : size)
}

const lengthOf = (value: number): number => value < 2 ** 32 ? 32 - Math.clz32(value) : 64 - Math.clz32(value / 2 ** 32)

/** Writes a number from 0 to 2⁴⁸ in Elias delta code: 0 takes one bit, 1 takes four and a million takes 28. */
export const writeCount = (out: BitWriter, count: number): void => {
  const length = lengthOf(count + 1)
  const zeros = lengthOf(length) - 1
  out.bits(1 << zeros, zeros + 1)
  out.bits(length, zeros)
  out.wide(count + 1, length - 1)
}

export const readCount = (from: BitReader, max: number): number => {
  let zeros = 0
  while (from.bits(1) === 0) if (++zeros > 5) throw new Unreadable("invalid count")
  const rest = (1 << zeros | from.bits(zeros)) - 1
  const count = (rest < 31 ? 1 << rest : 2 ** rest) + from.wide(rest) - 1
  if (count > max) throw new Unreadable(`count ${count} exceeds ${max}`)
  return count
}

/** The largest range that uses a fixed width. */
const smallMax = 256
/** From this width on, it pays to spend one bit on flagging a change of ±1, which is common for counters. */
const countingWidth = 5

/** Integers in an inclusive range. */
export const whole = (min: number, max: number): Part<number> => {
  const start = Math.min(Math.max(0, min), max)
  const width = max - min < smallMax ? widthOf(max - min + 1) : null
  const counts = width !== null && width >= countingWidth
  return {
    shape: `whole(${min},${max})`,
    write: (out, value, base) => {
      if (!(value >= min && value <= max) || !Number.isInteger(value)) {
        throw new TypeError(`${value} is not an integer from ${min} to ${max}`)
      }
      if (value === base) return false
      if (width === null) writeWhole(out, value, base ?? start)
      else if (!counts || base === undefined) out.bits(value - min, width)
      else if (Math.abs(value - base) === 1) out.bits(value > base ? 1 : 3, 2)
      else out.bits((value - min) << 1, width + 1)
      return true
    },
    read: (from, base) => {
      const value = width === null
        ? readWhole(from, base ?? start)
        : counts && base !== undefined && from.bits(1) === 1
        ? base + 1 - 2 * from.bits(1)
        : min + from.bits(width)
      if (value > max || value < min) throw new Unreadable(`${value} is outside the range ${min} to ${max}`)
      return value
    }
  }
}

/**
 * Compact encodings for common deltas: integers, and multiples of 1/1024 such as screen positions. Each has its number
 * of units in 1, the width of the count, and the first count that no longer fits.
 */
const kinds = ([[1, 3], [1024, 12], [1, 12], [1024, 20], [1, 31]] as const)
  .map(([perOne, width]) => ({ perOne, width, end: 2 ** width }))
const single = kinds.length
const double = single + 1
/** In the encoding `edits`, a number without the leading bits that it shares with its base. */
const nearby = double + 1
/** Where recent steps cannot be used, their code introduces a step in units or in this fraction of one. */
const fraction = 16

/** A scratch buffer for a number's bits, used only within one call. */
const scratch = new DataView(new ArrayBuffer(8))

const writeFloat = (out: BitWriter, value: number, base: number): void => {
  const step = value - base
  const isExact = base + step === value
  const { isPaused } = out.steps
  if (isPaused && isExact && Number.isInteger(step * fraction) && Math.abs(step) < 2 ** 15) {
    const isWhole = Number.isInteger(step)
    out.bits(isWhole ? 1 : 3, 2)
    return writeWhole(out, isWhole ? step : step * fraction, 0)
  }
  const known = isExact && !isPaused ? out.steps.indexOf(Math.abs(step)) : -1
  if (known >= 0) out.bits(1 | known << 1 | (step < 0 ? 8 : 0), 4)
  else writeStep(out, value, base, isExact ? step : NaN)
}

/** Puts a number into `scratch`, and returns its first 32 bits. */
const leadingBits = (value: number, isSingle: boolean): number => {
  if (isSingle) scratch.setFloat32(0, value)
  else scratch.setFloat64(0, value)
  return scratch.getInt32(0)
}

const writeStep = (out: BitWriter, value: number, base: number, step: number): void => {
  const size = Math.abs(step)
  for (let kind = 0; kind < kinds.length; kind++) {
    const { end, perOne, width } = kinds[kind]!
    const count = size * perOne
    if (!(count < end) || count !== Math.floor(count)) continue
    out.steps.add(size)
    out.bits(kind << 1 | (step < 0 ? 16 : 0), 5)
    return out.bits(count, width)
  }
  const isSingle = Math.fround(value) === value
  // The two ends may hold different bits for zero and NaN.
  const width = 32 - Math.clz32(leadingBits(base || 0, isSingle) ^ leadingBits(value, isSingle))
  const isNearby = out.encoding === "edits" && width < 26
  if (isNearby) out.bits(width << 5 | (isSingle ? 16 : 0) | nearby << 1, 10)
  else out.bits((isSingle ? single : double) << 1, 4)
  out.bits(scratch.getUint32(0), isNearby ? width : 32)
  if (!isSingle) out.bits(scratch.getUint32(4), 32)
}

const readFloat = (from: BitReader, base: number): number => {
  if (from.bits(1) === 1) {
    if (from.steps.isPaused) return base + (from.bits(1) === 0 ? 1 : 1 / fraction) * readWhole(from, 0)
    const size = from.steps.at(from.bits(2))
    return from.bits(1) === 1 ? base - size : base + size
  }
  const kind = from.bits(3)
  if (kind < single) {
    const isLess = from.bits(1) === 1
    const { perOne, width } = kinds[kind]!
    const size = from.bits(width) / perOne
    from.steps.add(size)
    return isLess ? base - size : base + size
  }
  if (kind === nearby && from.encoding === "stored") throw new Unreadable("unknown number encoding")
  const isSingle = kind === nearby ? from.bits(1) === 1 : kind === single
  const width = kind === nearby ? from.bits(5) : 32
  scratch.setInt32(0, (kind === nearby ? leadingBits(base || 0, isSingle) >> width << width : 0) | from.bits(width))
  if (isSingle) return scratch.getFloat32(0)
  scratch.setUint32(4, from.bits(32))
  return scratch.getFloat64(0)
}

/** Any number, encoded losslessly. */
export const float: Part<number> = {
  shape: "float",
  write: (out, value, base) => {
    if (typeof value !== "number") throw new TypeError(`${String(value)} is not a number`)
    if (value === base || Object.is(value, base)) return false
    writeFloat(out, value, base ?? 0)
    return true
  },
  read: (from, base) => readFloat(from, base ?? 0)
}

/** Tells −0 from 0, as `Maths.atan2` does, for one more bit per number. */
export const withSignedZero = (part: Part): Part => {
  const usable = (base: unknown): unknown => Object.is(base, -0) ? undefined : base
  return {
    shape: `signed ${part.shape}`,
    write: (out, value, base) => {
      const isMinusZero = Object.is(value, -0)
      out.bits(isMinusZero ? 1 : 0, 1)
      return isMinusZero ? !Object.is(base, -0) : part.write(out, value, usable(base))
    },
    read: (from, base) => from.bits(1) === 1 ? -0 : part.read(from, usable(base))
  }
}

const turn = 2 * Math.PI

/** Quantised numbers; see `Wire.fixed` and `Wire.angle`. Both ends round the base to its nearest step. */
export const stepped = (packing: Packing, isFromZero: boolean): Part<number> => {
  const isAngle = "angleBits" in packing
  const { max, min, step } = isAngle
    ? { min: isFromZero ? 0 : -Math.PI, max: Infinity, step: turn / 2 ** packing.angleBits }
    : packing
  const last = isAngle ? 2 ** packing.angleBits - 1 : Math.round((max - min) / step)
  const steps = whole(0, last)
  const stepOf = (value: number): number => {
    const nearest = Math.round((value - min) / step)
    if (isAngle) return (nearest % (last + 1) + last + 1) % (last + 1) || 0
    return nearest > 0 ? Math.min(nearest, last) : 0
  }
  const valueOf = (at: number): number => at === last && !isAngle ? max : min + at * step
  return {
    held: (value) => valueOf(stepOf(value)),
    shape: `stepped(${min},${step},${last})`,
    write: (out, value, base) => steps.write(out, stepOf(value), base === undefined ? undefined : stepOf(base)),
    read: (from, base) => valueOf(steps.read(from, base === undefined ? undefined : stepOf(base)))
  }
}
