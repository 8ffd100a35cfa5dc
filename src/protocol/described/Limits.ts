/** The conditions that a schema's filter can state as data, so that a client checks them without Effect. */
import { mayBeNormalised } from "../Text.ts"

/** A value meets all that are given. The names follow JSON Schema where it has one. */
export interface Limits {
  readonly isWhole?: true
  readonly isFinite?: true
  readonly minimum?: number
  readonly maximum?: number
  readonly exclusiveMinimum?: number
  readonly exclusiveMaximum?: number
  /** The `length` of a string, an array or bytes. */
  readonly minLength?: number
  readonly maxLength?: number
  readonly maxCodePoints?: number
  readonly maxProperties?: number
  /** Without the flags `g` and `y`. */
  readonly pattern?: RegExp
  /** See `mayBeNormalised`. */
  readonly isNormalised?: true
}

// oxlint-disable-next-line typescript/no-explicit-any -- the filter's base schema has checked the value's type
const tests: { readonly [Name in keyof Limits]-?: (value: any, limit: NonNullable<Limits[Name]>) => boolean } = {
  isWhole: Number.isSafeInteger,
  isFinite: Number.isFinite,
  minimum: (value, least) => value >= least,
  maximum: (value, most) => value <= most,
  exclusiveMinimum: (value, limit) => value > limit,
  exclusiveMaximum: (value, limit) => value < limit,
  minLength: ({ length }, least) => length >= least,
  maxLength: ({ length }, most) => length <= most,
  maxCodePoints: (text, most) => text.length <= most || Array.from(text).length <= most,
  maxProperties: (value, most) => Object.keys(value).length <= most,
  pattern: (text, pattern) => pattern.test(text),
  isNormalised: mayBeNormalised
}

/** Tests the limits in the order in which they are written. */
export const meets = (limits: Limits, value: unknown): boolean => {
  for (const name in limits) {
    if (!tests[name as keyof Limits](value, limits[name as keyof Limits] as never)) return false
  }
  return true
}
