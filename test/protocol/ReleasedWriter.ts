/** The MessagePack writer of release 0.4.0, as the reference for the bytes that input hashes cover. Do not change it. */
import { Predicate } from "effect"

const depthMax = 1_000
/** A text of at most this many UTF-16 units keeps its lone surrogates, which `TextEncoder` would replace. */
const shortUnitsMax = 50
const utf8 = new TextEncoder()

export class ReleasedWriter {
  private bytes = new Uint8Array(2_048)
  private numbers = new DataView(this.bytes.buffer)
  private at = 0

  /** The result is valid until the next call. Throws for functions, symbols and cycles. */
  write(value: unknown): Uint8Array {
    this.at = 0
    this.value(value, 1)
    return this.bytes.subarray(0, this.at)
  }

  private value(value: unknown, depth: number): void {
    if (depth > depthMax) throw new Error("Cannot encode a value that is nested too deeply or contains itself.")
    if (typeof value === "number") this.number(value)
    else if (typeof value === "string") this.text(value)
    else if (value === null || value === undefined) this.head(0xc0)
    else if (typeof value === "boolean") this.head(value ? 0xc3 : 0xc2)
    else if (typeof value === "bigint") this.wide(value < 0 ? 0xd3 : 0xcf, value)
    else if (typeof value !== "object") throw new Error(`Cannot encode a ${typeof value}.`)
    else if (Array.isArray(value)) {
      this.count(0x90, 0xdc, value.length)
      for (const item of value) this.value(item, depth + 1)
    } else if (ArrayBuffer.isView(value)) {
      this.sized(0xc4, value.byteLength)
      this.append(new Uint8Array(value.buffer, value.byteOffset, value.byteLength))
    } else if (Predicate.isDate(value)) {
      // An extension type, which every reader refuses. As a record, a date would arrive empty.
      this.head(0xd4, 2, 0)
    } else {
      const keys = Object.keys(value)
      this.count(0x80, 0xde, keys.length)
      for (const key of keys) {
        this.text(key)
        this.value((value as Record<string, unknown>)[key], depth + 1)
      }
    }
  }

  private number(value: number): void {
    if (!Number.isInteger(value) || value >= 2 ** 32 || value < -(2 ** 31)) this.wide(0xcb, value)
    else if (value >= 0x80) this.sized(0xcc, value)
    else if (value >= -0x20) this.head(value)
    else this.sized(0xd0, value, -2 * value - 1)
  }

  private text(text: string): void {
    if (text.length > shortUnitsMax) {
      const encoded = utf8.encode(text)
      this.sized(0xd9, encoded.length)
      return this.append(encoded)
    }
    this.reserve(2 + 3 * text.length)
    const { at: head, bytes } = this
    let at = head + 1
    for (let unit = 0; unit < text.length; unit++) {
      const point = text.codePointAt(unit)!
      if (point < 0x80) bytes[at++] = point
      else {
        let following = point < 0x800 ? 1 : point < 0x10000 ? 2 : (unit++, 3)
        bytes[at++] = 0xff80 >> following | point >> 6 * following
        while (following-- > 0) bytes[at++] = 0x80 | point >> 6 * following & 0x3f
      }
    }
    const length = at - head - 1
    if (length < 32) this.head(0xa0 + length)
    else {
      bytes.copyWithin(head + 2, head + 1, at)
      bytes[this.at++] = 0xd9
      bytes[this.at++] = length
    }
    this.at += length
  }

  /** The head of an array or a record. `short` holds up to 15 in itself. `long` has two bytes, and the next type four. */
  private count(short: number, long: number, count: number): void {
    if (count < 16) this.head(short + count)
    else this.sized(long - 1, count, Math.max(count, 0x100))
  }

  /** Three types in a row have one, two and four bytes. Takes the first in which `size` fits. */
  private sized(first: number, value: number, size = value): void {
    const step = size < 0x100 ? 0 : size < 0x10000 ? 1 : 2
    this.head(first + step, 1 << step, value)
  }

  private head(type: number, width = 0, value = 0): void {
    this.reserve(1 + width)
    this.bytes[this.at++] = type
    while (width-- > 0) this.bytes[this.at++] = value >> 8 * width
  }

  private wide(type: number, value: number | bigint): void {
    this.head(type)
    this.reserve(8)
    if (typeof value === "number") this.numbers.setFloat64(this.at, value)
    else this.numbers.setBigInt64(this.at, value)
    this.at += 8
  }

  private append(bytes: Uint8Array): void {
    this.reserve(bytes.length)
    this.bytes.set(bytes, this.at)
    this.at += bytes.length
  }

  private reserve(length: number): void {
    if (this.at + length <= this.bytes.length) return
    const grown = new Uint8Array(2 * (this.at + length))
    grown.set(this.bytes)
    this.bytes = grown
    this.numbers = new DataView(grown.buffer)
  }
}
