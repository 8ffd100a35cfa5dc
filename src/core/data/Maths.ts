/**
 * Mathematical functions that return the same bits in every JavaScript engine, which those of `Math` do not. They use
 * only operations that IEEE 754 defines exactly. Results are within three units in the last place of the true value,
 * and special cases such as NaN, infinities and signed zeros are those of `Math`.
 *
 * Stored games depend on every bit, so the order of the operations here must never change.
 */

/** A number with about 106 bits, as an unevaluated sum (Dekker, 1971). */
type Wide = readonly [high: number, low: number]

const exactSum = (a: number, b: number): Wide => {
  const sum = a + b
  const fromB = sum - a
  return [sum, (a - (sum - fromB)) + (b - fromB)]
}

/** The first 26 bits of a number. */
const head = (x: number): number => {
  const scaled = x * 134217729
  return scaled - (scaled - x)
}

const exactProduct = (a: number, b: number): Wide => {
  const product = a * b
  const a1 = head(a)
  const b1 = head(b)
  return [product, a1 * b1 - product + a1 * (b - b1) + (a - a1) * b1 + (a - a1) * (b - b1)]
}

const add = (a: Wide, b: Wide): Wide => {
  const [high, low] = exactSum(a[0], b[0])
  return exactSum(high, low + a[1] + b[1])
}

const multiply = (a: Wide, b: Wide): Wide => {
  const [high, low] = exactProduct(a[0], b[0])
  return exactSum(high, low + a[0] * b[1] + a[1] * b[0])
}

const divide = (a: Wide, b: Wide): Wide => {
  const quotient = a[0] / b[0]
  return exactSum(quotient, add(a, multiply(b, [-quotient, 0]))[0] / b[0])
}

const bits = /* @__PURE__ */ new DataView(/* @__PURE__ */ new ArrayBuffer(8))

/** 2^n for −1022 ≤ n ≤ 1023. */
const twoTo = (n: number): number => {
  bits.setUint32(0, (n + 1023) << 20)
  bits.setUint32(4, 0)
  return bits.getFloat64(0)
}

/** The n with 2^n ≤ x < 2^(n + 1), for a positive normal number. */
const exponentOf = (x: number): number => {
  bits.setFloat64(0, x)
  return (bits.getUint32(0) >>> 20) - 1023
}

const isNegative = (x: number): boolean => x < 0 || Object.is(x, -0)

// -------------------------------------------------------------------- sin and cos

/** The fractional bits of π/2 that are needed to reduce the largest numbers. */
const precision = 1200n
let fixedHalfPi: bigint | null = null

/** atan(1/n) in fixed point. */
const fixedArccot = (n: bigint): bigint => {
  let sum = 0n
  for (let power = (1n << precision) / n, k = 1n; power !== 0n; power /= -n * n, k += 2n) sum += power / k
  return sum
}

/** Writes x ≥ 0 as a number of quarter turns, modulo 4, plus a remainder of at most about π/4. */
const reduce = (x: number): readonly [quarters: number, rest: number] => {
  if (x < 1e6) {
    // Cody and Waite: π/2 is split into parts of 33 bits, whose products with k are exact.
    const k = Math.round(x * 0.6366197723675814)
    const [high, low] = exactSum(x - k * 1.5707963267341256, -k * 6.077100506303966e-11)
    return [k & 3, high - k * 2.0222662487111665e-21 + (low - k * 8.4784276603689e-32)]
  }
  // Machin's formula.
  fixedHalfPi ??= 8n * fixedArccot(5n) - 2n * fixedArccot(239n)
  const whole = Math.floor(x)
  const fixed = (BigInt(whole) << precision) + (BigInt((x - whole) * twoTo(64)) << (precision - 64n))
  const k = (fixed + fixedHalfPi / 2n) / fixedHalfPi
  return [Number(k & 3n), Number((fixed - k * fixedHalfPi) >> (precision - 160n)) * twoTo(-160)]
}

/** sin(quarters × π/2 + x) for a small x, by Taylor series. */
const sine = (quarters: number, x: number): number => {
  const square = x * x
  const isCosine = (quarters & 1) === 1
  let tail = 1
  for (let n = isCosine ? 17 : 18; n > 2; n -= 2) tail = 1 - square * tail / (n * (n + 1))
  const value = isCosine ? 1 - square * tail / 2 : x - x * square * tail / 6
  return (quarters & 2) === 0 ? value : -value
}

/**
 * The sine of an angle in radians.
 * @example
 * ```ts
 * import { Maths } from "hostless/games"
 *
 * const angle = Maths.atan2(3, 4)
 * const velocity = { x: 5 * Maths.cos(angle), y: 5 * Maths.sin(angle) }
 * ```
 */
export const sin = (x: number): number => {
  if (x === 0) return x
  if (!Number.isFinite(x)) return NaN
  const [quarters, rest] = reduce(Math.abs(x))
  return sine(x < 0 ? quarters + 2 : quarters, rest)
}

/** The cosine of an angle in radians. */
export const cos = (x: number): number => {
  if (!Number.isFinite(x)) return NaN
  const [quarters, rest] = reduce(Math.abs(x))
  return sine(quarters + 1, rest)
}

// -------------------------------------------------------------------- atan2

const quarterPi: Wide = [0.7853981633974483, 3.061616997868383e-17]

/** The sum of z^k / (first + 2k) for first + 2k ≤ last. */
const oddSeries = (z: number, first: number, last: number): number => {
  let sum = 0
  for (let n = last; n >= first; n -= 2) sum = 1 / n + z * sum
  return sum
}

/** The angle from the positive x axis to the point (x, y), in radians from −π to π. */
export const atan2 = (y: number, x: number): number => {
  if (Number.isNaN(x) || Number.isNaN(y)) return NaN
  const across = Math.abs(x)
  const up = Math.abs(y)
  const slope = up === 0 ? 0 : up === across ? 1 : Math.min(across, up) / Math.max(across, up)
  // The angle is eighths × π/4 + atan(t), with |t| ≤ 1/2.
  let [eighths, t] = slope > 0.5 ? [1, (slope - 1) / (slope + 1)] : [0, slope]
  if (up > across) {
    eighths = 2 - eighths
    t = -t
  }
  if (isNegative(x)) {
    eighths = 4 - eighths
    t = -t
  }
  const [angle] = add(multiply(quarterPi, [eighths, 0]), [t, -t * t * t * oddSeries(-t * t, 3, 55)])
  return isNegative(y) ? -angle : angle
}

// -------------------------------------------------------------------- exp and pow

const ln2: Wide = [Math.LN2, 2.3190468138462996e-17]
/** Beyond this, e^x is 0 or infinite. */
const exponentMax = 746

const wideExp = (x: Wide): number => {
  if (Math.abs(x[0]) > exponentMax) return x[0] < 0 ? 0 : Infinity
  const k = Math.round(x[0] / ln2[0])
  const [rest, restLow] = add(x, multiply(ln2, [-k, 0]))
  let tail = 1
  for (let n = 15; n > 2; n--) tail = 1 + rest * tail / n
  const [high, low] = exactSum(1, rest)
  // Two factors, because 2^k itself may be out of range.
  return (high + (low + restLow * high + rest * rest * tail / 2)) * twoTo(k >> 1) * twoTo(k - (k >> 1))
}

/** The natural logarithm of a positive finite number: ln m = 2 atanh((m − 1) / (m + 1)), for m near 1. */
const wideLog = (x: number): Wide => {
  const shift = x < 1e-300 ? 128 : x > 1e300 ? -128 : 0
  const scaled = x * twoTo(shift)
  const exponent = exponentOf(scaled * Math.SQRT2)
  const m = scaled * twoTo(-exponent)
  const s = divide([m - 1, 0], exactSum(m, 1))
  const square = multiply(s, s)
  const fifths = add(divide([1, 0], [5, 0]), [square[0] * oddSeries(square[0], 7, 29), 0])
  const thirds = add(divide([1, 0], [3, 0]), multiply(square, fifths))
  const [high, low] = add(s, multiply(multiply(s, square), thirds))
  return add(multiply(ln2, [exponent - shift, 0]), [2 * high, 2 * low])
}

/** e to the power of x. */
export const exp = (x: number): number => Number.isNaN(x) ? NaN : wideExp([x, 0])

/** x to the power of y. Use it in place of `**` too. A result that a number can hold exactly, such as 10³, is exact. */
export const pow = (x: number, y: number): number => {
  if (y === 0) return 1
  if (Number.isNaN(x) || Number.isNaN(y)) return NaN
  const base = Math.abs(x)
  if (x < 0 && Number.isFinite(x) && Number.isFinite(y) && !Number.isInteger(y)) return NaN
  const sign = isNegative(x) && Math.abs(y % 2) === 1 ? -1 : 1
  if (base === 1) return Number.isFinite(y) ? sign : NaN
  if (base === 0 || base === Infinity || Math.abs(y) > 1e20) return sign * (base > 1 === y > 0 ? Infinity : 0)
  return sign * wideExp(multiply(wideLog(base), [y, 0]))
}
