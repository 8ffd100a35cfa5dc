/**
 * boardgame.io's values as JSON text. They are not plain data as hostless defines it: they may hold `undefined` and NaN, any
 * key and any depth, and a game may rely on the order of their keys, which a view's delta does not keep.
 */
import { kindOf } from "../../core/data/Plain.ts"

/** Begins a string that stands for a value that JSON lacks. A real string that begins with it gets a second one. */
const mark = "\u0000"
const escapedMark = "\\u0000"

/** ASCII only, so that its length is its size in bytes. */
export const jsonOf = (value: unknown, replacer?: (this: unknown, key: string, value: unknown) => unknown): string =>
  JSON.stringify(value, replacer).replace(
    /[\u0080-\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`
  )

/** The value as it would arrive through boardgame.io's socket. */
export const throughJson = <A>(value: A): A => JSON.parse(JSON.stringify(value))

function marking(this: unknown, key: string): unknown {
  // The replacer's own argument has been through `toJSON`, which would hide a Date.
  const value: unknown = Reflect.get(this as object, key)
  if (value === undefined || (typeof value === "number" && !Number.isFinite(value))) return mark + String(value)
  if (typeof value === "string") return value.startsWith(mark) ? mark + value : value
  const kind = value instanceof Uint8Array ? "a Uint8Array" : kindOf(value)
  if (kind === null) return value
  throw new TypeError(`The field "${key}" of the boardgame.io state is ${kind}, which cannot be stored as JSON.`)
}

const unmarked = (value: unknown): unknown => {
  if (typeof value === "string" && value.startsWith(mark)) {
    const rest = value.slice(1)
    return rest.startsWith(mark) ? rest : rest === "undefined" ? undefined : Number(rest)
  }
  if (typeof value === "object" && value !== null) {
    for (const [key, part] of Object.entries(value)) Reflect.set(value, key, unmarked(part))
  }
  return value
}

/**
 * Keeps `undefined`, NaN and the infinities, as boardgame.io's server does in memory.
 * @throws TypeError for a function or an instance of a class.
 */
export const store = (value: object): string => jsonOf(value, marking)

/** Returns a new copy each time, which boardgame.io may change in place. */
export const load = <A>(text: string): A =>
  (text.includes(escapedMark) ? unmarked(JSON.parse(text)) : JSON.parse(text)) as A

export const sizeOf = (texts: ReadonlyArray<string>): number => texts.reduce((sum, { length }) => sum + length, 0)

/** The last items that fit into `bytesMax` together. */
export const newest = <A>(
  items: ReadonlyArray<A>,
  bytesMax: number,
  bytesOf: (item: A) => number
): ReadonlyArray<A> => {
  let bytes = 0
  const lastDropped = items.findLastIndex((item) => {
    bytes += bytesOf(item)
    return bytes > bytesMax
  })
  return items.slice(lastDropped + 1)
}
