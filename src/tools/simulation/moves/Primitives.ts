/** The numbers and strings from which generated moves are made. */
import { isContainer } from "../../../core/data/StateHash.ts"

/** Returns numbers with 0 ≤ n < 1. */
export type Source = () => number

export const below = (random: Source, count: number): number => Math.floor(random() * count)

export const pick = <A>(random: Source, items: ReadonlyArray<A>): A | undefined => items[below(random, items.length)]

/** The keywords of JSON Schema, with which Effect's filters describe themselves. */
export interface Limits {
  readonly type?: string
  readonly minimum?: number
  readonly maximum?: number
  readonly exclusiveMinimum?: number
  readonly exclusiveMaximum?: number
  readonly multipleOf?: number
  readonly minLength?: number
  readonly maxLength?: number
  readonly pattern?: string
  readonly minItems?: number
  readonly maxItems?: number
}

/** Numbers without limits stay moderate. Otherwise the first finding in most games would be a sum that overflows. */
export const numberWithin = (limits: Limits, random: Source): number => {
  const min = limits.minimum ?? limits.exclusiveMinimum
  const max = limits.maximum ?? limits.exclusiveMaximum
  const span = pick(random, [3, 10, 10, 100, 1_000])!
  const low = min ?? (max !== undefined ? Math.min(max, 0) - span : random() < 0.2 ? -span : 0)
  const high = max !== undefined && random() < 0.7 ? max : Math.min(max ?? Infinity, Math.max(low, 0) + span)
  if (random() < 0.1) return random() < 0.5 ? low : high
  const step = limits.multipleOf ?? (limits.type === "integer" || random() < 0.7 ? 1 : null)
  return step === null
    ? low + random() * (high - low)
    : step * (Math.ceil(low / step) + below(random, Math.floor(high / step) - Math.ceil(low / step) + 1))
}

const alphabets = ["abc", "abcdefghijklmnopqrstuvwxyz", "0123456789", "aZ 1<\"é界"]

export const textWithin = ({ maxLength = 64, minLength = 0 }: Limits, random: Source): string => {
  const letters = pick(random, alphabets)!.split("")
  const length = Math.max(minLength, Math.min(maxLength, random() < 0.05 ? 256 : minLength + below(random, 6)))
  return Array.from({ length }, () => pick(random, letters)).join("")
}

/** The numbers and short strings in a piece of code. */
export const constantsOf = (code: string): ReadonlyArray<string | number> => [
  ...new Set(
    Array.from(
      code.matchAll(/(["'`])(.{0,40}?)\1|-?\b\d+(?:\.\d+)?(?:e\d)?\b/g),
      ([number, , text]) => text ?? Number(number)
    )
  )
]

const partsMax = 400

/** The values and keys within a value, the outermost first. */
export const partsOf = (value: unknown): ReadonlyArray<unknown> => {
  const parts = new Set([value])
  for (const part of parts) {
    if (!isContainer(part)) continue
    for (const [key, inner] of Object.entries(part)) {
      if (parts.size >= partsMax) return [...parts]
      parts.add(inner)
      if (!Array.isArray(part)) parts.add(key)
    }
  }
  return [...parts]
}
