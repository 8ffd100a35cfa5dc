/**
 * Optional schema annotations that make a game's fields take fewer bits on the wire. Without them every value is sent
 * exactly.
 * @example
 * ```ts
 * const Player = Schema.Struct({
 *   x: Schema.Number.annotations(Wire.fixed({ min: 0, max: 600, step: 1 / 64 })),
 *   heading: Schema.Number.annotations(Wire.angle(10)),
 *   name: Schema.String.annotations(Wire.rare)
 * })
 * ```
 */
const packing = Symbol.for("hostless/Wire/packing")
const rareKey = Symbol.for("hostless/Wire/rare")

/** An inclusive range, divided into equal steps. */
export interface Fixed {
  readonly min: number
  readonly max: number
  readonly step: number
}

/** How a number is packed: in fixed steps, or as an angle of `angleBits` bits. */
export type Packing = Fixed | { readonly angleBits: number }

/** Up to this many steps from 0, floating-point error stays far below one step. */
const stepsMax = 2 ** 48

/**
 * Quantises a number to steps from `min`. The receiver gets the nearest step, and values outside the range are clamped.
 * A value of `min + n * step` arrives unchanged. The field's own filters must accept every step.
 * @throws RangeError unless `max` is a whole number of steps above `min` and both are within 2⁴⁸ steps of 0.
 */
export const fixed = ({ max, min, step }: Fixed): { readonly [packing]: Packing } => {
  const steps = (max - min) / step
  const isWhole = steps >= 1 && Math.abs(steps - Math.round(steps)) < 1e-6 + steps / 2 ** 50
  if (!isWhole || Math.max(-min, max) / step > stepsMax) {
    throw new RangeError(
      `Wire.fixed: the range ${min} to ${max} is ${steps} steps of ${step}, but must be a whole number of steps, within 2^48 steps of 0`
    )
  }
  return { [packing]: { min, max, step } }
}

/**
 * Quantises an angle in radians to 2^`bits` steps per turn. The receiver gets the nearest step between −π and π, or
 * between 0 and 2π if the field's own range starts at 0.
 * @throws RangeError unless `bits` is an integer from 1 to 32.
 */
export const angle = (bits: number): { readonly [packing]: Packing } => {
  if (!Number.isInteger(bits) || bits < 1 || bits > 32) {
    throw new RangeError(`Wire.angle: bits must be an integer from 1 to 32, but is ${bits}`)
  }
  return { [packing]: { angleBits: bits } }
}

/**
 * Marks a struct field that rarely changes. While none of a struct's rare fields change, together they take one bit.
 */
export const rare = { [rareKey]: true } as const

type Annotations = { readonly [id: symbol]: unknown }

/** Reads the annotation set by `fixed` or `angle`. */
export const packingOf = (annotations: Annotations): Packing | undefined => annotations[packing] as Packing | undefined

/** Whether the `rare` annotation is set. */
export const isRare = (annotations: Annotations): boolean => annotations[rareKey] === true
