/**
 * MessagePack for plain data. A library's decoder would need a separate scan first, to limit nesting and
 * allocation and to refuse extension types and invalid UTF-8.
 */
import { MsgpackWriter } from "./MsgpackWriter.ts"
import { depthMax, FrameError, refuseProto } from "./PlainJson.ts"

// -------------------------------------------------------------------- strings

// Decodes MessagePack's strings: strict UTF-8, in which a leading byte order mark is a character like any other.

/**
 * Writers encode a lone surrogate in a short string as three bytes, which `TextDecoder` refuses. In a longer string they
 * replace it. Short means up to 50 UTF-16 units, or 63 in the earliest releases.
 */
const shortBytesMax = 3 * 63

/** The lowest code point for each number of continuation bytes. A lower one is an overlong form. */
const pointsMin: ReadonlyArray<number> = [0, 0x80, 0x800, 0x10000]

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true })

const refuseText = (): never => {
  throw new FrameError("string is not valid UTF-8")
}

const isSurrogatePair = (first: number, second: number): boolean =>
  first >= 0xd800 && first <= 0xdbff && second >= 0xdc00 && second <= 0xdfff

const decodeShort = (bytes: Uint8Array, from: number, end: number): string => {
  const units: Array<number> = []
  for (let at = from; at < end;) {
    let point = bytes[at++]!
    if (point >= 0x80) {
      const following = point < 0xe0 ? 1 : point < 0xf0 ? 2 : 3
      if (point < 0xc0 || point >= 0xf8 || at + following > end) refuseText()
      point &= 0x3f >> following
      for (const last = at + following; at < last; at++) {
        if ((bytes[at]! & 0xc0) !== 0x80) refuseText()
        point = point << 6 | bytes[at]! & 0x3f
      }
      // Writers encode a pair as one code point, never as two surrogates.
      if (point < pointsMin[following]! || point > 0x10ffff || isSurrogatePair(units.at(-1) ?? 0, point)) refuseText()
    }
    if (point > 0xffff) units.push(0xd800 | (point - 0x10000) >> 10, 0xdc00 | point & 0x3ff)
    else units.push(point)
  }
  return String.fromCharCode(...units)
}

/** Throws `FrameError` for invalid UTF-8, except for lone surrogates in a short string. */
const decodeText = (bytes: Uint8Array, from: number, end: number): string => {
  if (end - from <= shortBytesMax) return decodeShort(bytes, from, end)
  try {
    return utf8.decode(bytes.subarray(from, end))
  } catch {
    return refuseText()
  }
}

// -------------------------------------------------------------------- values

/** Bare MessagePack, which `unpack` reads. It has its own writer, so that a snapshot's large buffer is not kept. */
export const pack = (value: unknown): Uint8Array => new MsgpackWriter().write(value).slice()

const refuse = (problem: string): never => {
  throw new FrameError(problem)
}

const floats = new DataView(new ArrayBuffer(8))

/** Recent keys by their hash. Using a new string as a property name costs more than decoding it. */
const keys: Array<string> = Array.from({ length: 1_024 }, () => "")

class Reader {
  at = 0

  constructor(private readonly bytes: Uint8Array) {}

  value(depth: number): unknown {
    const type = this.unsigned(1)
    if (type < 0x80) return type
    if (type < 0x90) return this.record(type - 0x80, depth)
    if (type < 0xa0) return this.array(type - 0x90, depth)
    if (type < 0xc0) return this.text(type - 0xa0)
    if (type >= 0xe0) return type - 0x100
    if (type >= 0xde) return this.record(this.unsigned(2 << type - 0xde), depth)
    if (type >= 0xdc) return this.array(this.unsigned(2 << type - 0xdc), depth)
    if (type >= 0xd9) return this.text(this.unsigned(1 << type - 0xd9))
    if (type >= 0xcc && type <= 0xd3) return this.integer(1 << (type & 3), type >= 0xd0)
    if (type === 0xca || type === 0xcb) return this.float(type === 0xcb)
    if (type >= 0xc4 && type <= 0xc6) return this.bytes.slice(this.skip(this.unsigned(1 << type - 0xc4)), this.at)
    if (type === 0xc2 || type === 0xc3) return type === 0xc3
    return type === 0xc0 ? null : refuse(`unsupported MessagePack type ${type}`)
  }

  /** Returns where the skipped bytes begin. */
  private skip(length: number): number {
    if (length > this.bytes.length - this.at) refuse("truncated body")
    this.at += length
    return this.at - length
  }

  private unsigned(width: number): number {
    let value = 0
    for (let at = this.skip(width); at < this.at; at++) value = value * 256 + this.bytes[at]!
    return value
  }

  private integer(width: number, isSigned: boolean): number {
    if (width === 8) return this.integer(4, isSigned) * 2 ** 32 + this.unsigned(4)
    const unused = 32 - 8 * width
    return isSigned ? this.unsigned(width) << unused >> unused : this.unsigned(width)
  }

  private float(isDouble: boolean): number {
    floats.setUint32(0, this.unsigned(4))
    if (!isDouble) return floats.getFloat32(0)
    floats.setUint32(4, this.unsigned(4))
    return floats.getFloat64(0)
  }

  private text(length: number): string {
    const from = this.skip(length)
    return decodeText(this.bytes, from, this.at)
  }

  private key(): string {
    const type = this.unsigned(1)
    if (type >= 0xd9 && type <= 0xdb) return this.text(this.unsigned(1 << type - 0xd9))
    if (type >> 5 !== 5) refuse("record key is not a string")
    const { bytes } = this
    const length = type - 0xa0
    const from = this.skip(length)
    let hash = 0
    for (let at = from; at < this.at; at++) hash = (hash * 31 + bytes[at]!) % keys.length
    const known = keys[hash]!
    let same = 0
    while (same < length && bytes[from + same]! < 0x80 && known.charCodeAt(same) === bytes[from + same]) same++
    if (same === length && known.length === length) return known
    const key = decodeText(bytes, from, this.at)
    keys[hash] = key
    return key
  }

  /** Containers grow as their values are read, so a false count allocates nothing. */
  private array(count: number, depth: number): unknown {
    if (depth === depthMax) refuse("nested too deeply")
    const items: Array<unknown> = []
    while (items.length < count) items.push(this.value(depth + 1))
    return items
  }

  private record(count: number, depth: number): unknown {
    if (depth === depthMax) refuse("nested too deeply")
    const entries: Record<string, unknown> = {}
    for (let i = 0; i < count; i++) {
      const key = this.key()
      if (key === "__proto__") refuseProto()
      entries[key] = this.value(depth + 1)
    }
    return entries
  }
}

/** Throws `FrameError` unless the bytes are exactly one value. Byte fields are copies. */
export const unpack = (bytes: Uint8Array): unknown => {
  // The `slice` of a `Buffer` is not a copy.
  const reader = new Reader(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length))
  const value = reader.value(0)
  return reader.at === bytes.length ? value : refuse("trailing bytes after the value")
}
