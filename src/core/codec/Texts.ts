/** Strings and literals. */
import { Unreadable } from "./Bits.ts"
import { readWhole, widthOf, writeWhole } from "./Numbers.ts"
import type { Part } from "./Part.ts"

/** Quotes a name or literal in a shape, so that it cannot be confused with the shape's own syntax. */
export const quoted = (value: string): string => JSON.stringify(value)

/**
 * Any string, as UTF-16 code units at the width that its highest unit needs: 7 bits for English, 8 for German and 16
 * for Chinese. Lone surrogates are preserved.
 */
export const text: Part<string> = {
  shape: "text",
  write: (out, value, base) => {
    if (typeof value !== "string") throw new TypeError(`${String(value)} is not a string`)
    if (value === base) return false
    let units = 1
    for (let at = 0; at < value.length; at++) units |= value.charCodeAt(at)
    const width = 32 - Math.clz32(units)
    writeWhole(out, value.length, 0)
    out.bits(width - 1, 4)
    for (let at = 0; at < value.length; at++) out.bits(value.charCodeAt(at), width)
    return true
  },
  read: (from) => {
    const length = readWhole(from, 0)
    const width = from.bits(4) + 1
    if (length < 0 || length * width > from.left) throw new Unreadable("string length exceeds the message")
    let value = ""
    for (let at = 0; at < length; at++) value += String.fromCharCode(from.bits(width))
    return value
  }
}

/** One of a fixed set of values. A delta excludes the base's value, so a boolean that changes needs no further bits. */
export const literal = (values: ReadonlyArray<unknown>): Part<unknown> => {
  const width = widthOf(values.length)
  const widthOfOthers = widthOf(values.length - 1)
  return {
    shape: `literal(${values.map((value) => `${typeof value} ${String(value)}`).map(quoted).join()})`,
    write: (out, value, base) => {
      const at = values.indexOf(value)
      if (at < 0) throw new TypeError(`${String(value)} is not one of ${values.join(", ")}`)
      const before = base === undefined ? -1 : values.indexOf(base)
      if (before === at) return false
      if (before < 0) out.bits(at, width)
      else out.bits(at > before ? at - 1 : at, widthOfOthers)
      return true
    },
    read: (from, base) => {
      const before = base === undefined ? -1 : values.indexOf(base)
      const told = from.bits(before < 0 ? width : widthOfOthers)
      const at = before >= 0 && told >= before ? told + 1 : told
      if (at >= values.length) throw new Unreadable("no such literal")
      return values[at]
    }
  }
}
