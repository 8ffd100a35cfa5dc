/** Strings and literals. */
import { type BitReader, type BitWriter, Unreadable } from "./Bits.ts"
import { readCount, readWhole, widthOf, writeCount, writeWhole } from "./Numbers.ts"
import type { Part } from "./Part.ts"

/** Quotes a name or literal in a shape, so that it cannot be confused with the shape's own syntax. */
export const quoted = (value: string): string => JSON.stringify(value)

const writeUnits = (out: BitWriter, value: string, start: number, end: number): void => {
  let units = 1
  for (let at = start; at < end; at++) units |= value.charCodeAt(at)
  const width = 32 - Math.clz32(units)
  writeWhole(out, end - start, 0)
  out.bits(width - 1, 4)
  for (let at = start; at < end; at++) out.bits(value.charCodeAt(at), width)
}

const readUnits = (from: BitReader, length: number): string => {
  const width = from.bits(4) + 1
  if (length < 0 || length * width > from.left) throw new Unreadable("string length exceeds the message")
  let value = ""
  for (let at = 0; at < length; at++) value += String.fromCharCode(from.bits(width))
  return value
}

/** Writes only the middle of a string if that is shorter. A negative length introduces the lengths of the kept ends. */
const writeEdited = (out: BitWriter, value: string, base: string): void => {
  const most = Math.min(value.length, base.length)
  let head = 0
  let tail = 0
  while (head < most && value[head] === base[head]) head++
  while (head + tail < most && value[value.length - 1 - tail] === base[base.length - 1 - tail]) tail++
  if (head + tail < 2) return writeUnits(out, value, 0, value.length)
  writeWhole(out, -1 - head, 0)
  writeCount(out, tail)
  writeUnits(out, value, head, value.length - tail)
}

/**
 * Any string, as UTF-16 code units at the width that its highest unit needs: 7 bits for English, 8 for German and 16
 * for Chinese. Lone surrogates are preserved.
 */
export const text: Part<string> = {
  shape: "text",
  write: (out, value, base) => {
    if (typeof value !== "string") throw new TypeError(`${String(value)} is not a string`)
    if (value === base) return false
    if (out.encoding === "stored" || base === undefined) writeUnits(out, value, 0, value.length)
    else writeEdited(out, value, base)
    return true
  },
  read: (from, base) => {
    const length = readWhole(from, 0)
    if (length >= 0 || from.encoding === "stored" || base === undefined) return readUnits(from, length)
    const head = -1 - length
    const tail = readCount(from, base.length - head)
    from.copies(2 * (head + tail))
    return base.slice(0, head) + readUnits(from, readWhole(from, 0)) + base.slice(base.length - tail)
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
