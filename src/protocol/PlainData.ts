/**
 * Plain data is what messages may contain: null, booleans, numbers, strings, bytes, arrays and records with string keys
 * (except `__proto__`, which is special in JavaScript). MessagePack supports all of these; in JSON, bytes are written
 * as hex.
 *
 * The checks here scan incoming bytes before they are parsed. They limit nesting and reject any declared length that
 * exceeds the input, so a parser can neither overflow the stack nor be tricked into a large allocation.
 */
import { Schema } from "effect"

/** The maximum nesting depth of arrays and records in a body. In JSON, bytes count as a record. */
export const depthMax = 64

/** A malformed body or length. The rest of the stream can no longer be trusted. */
export class FrameError extends Error {
  readonly _tag = "FrameError"
}

/** A schema for a byte field with a size limit. Decoded bytes are a copy, so the receiver may keep them. */
export const bytesUpTo = (bytesMax: number) =>
  Schema.Uint8ArrayFromSelf.pipe(
    Schema.filter(({ length }) => length <= bytesMax, { message: () => `at most ${bytesMax} bytes` })
  )

// --- MessagePack -----------------------------------------------------------------------------------------------------

const scalar = 0
const string = 1
const bytes = 2
const array = 3
const record = 4
/** Extension types and the unused type byte. */
const refused = 5

/** Lookup tables by type byte: the kind of value, and the width of the scalar or length that follows. */
const kinds = new Uint8Array(256)
const widths = new Uint8Array(256)
const set = (from: number, kind: number, ...following: ReadonlyArray<number>): void =>
  following.forEach((width, i) => {
    kinds[from + i] = kind
    widths[from + i] = width
  })
kinds.fill(record, 0x80, 0x90).fill(array, 0x90, 0xa0).fill(string, 0xa0, 0xc0)
set(0xc1, refused, 0)
set(0xc4, bytes, 1, 2, 4)
set(0xc7, refused, 0, 0, 0)
set(0xca, scalar, 4, 8, 1, 2, 4, 8, 1, 2, 4, 8)
set(0xd4, refused, 0, 0, 0, 0, 0)
set(0xd9, string, 1, 2, 4)
set(0xdc, array, 2, 4)
set(0xde, record, 2, 4)

/**
 * For each nesting level, the number of values left and whether it is a record. Shared, since the check is not
 * re-entrant.
 */
const left = new Float64Array(depthMax + 2)
const records = new Uint8Array(depthMax + 2)

/** Throws `FrameError` unless the bytes are exactly one MessagePack value of plain data. */
export const checkMsgpack = (body: Uint8Array): { readonly hasBytes: boolean } => {
  let hasBytes = false
  const end = body.length
  let at = 0
  let depth = 0
  left[0] = 1
  for (;;) {
    while (left[depth] === 0) {
      if (depth === 0) {
        if (at !== end) throw new FrameError("trailing bytes after the value")
        return { hasBytes }
      }
      depth -= 1
    }
    left[depth]! -= 1
    if (at >= end) throw new FrameError("truncated body")
    const token = body[at++]!
    const kind = kinds[token]!
    const width = widths[token]!
    const isKey = records[depth] === 1 && (left[depth]! & 1) === 1
    if (isKey && kind !== string) throw new FrameError("record key is not a string")
    if (kind === scalar) at += width
    else if (kind === refused) throw new FrameError(`unsupported MessagePack type ${token}`)
    else {
      const length = width === 0 ? token & (kind === string ? 0x1f : 0x0f) : bigEndian(body, at, width)
      at += width
      if (kind === string || kind === bytes) {
        if (isKey && length === proto.length && proto.every((byte, i) => body[at + i] === byte)) refuseProto()
        hasBytes ||= kind === bytes
        at += length
      } else {
        const children = kind === record ? length * 2 : length
        if (children > end - at) throw new FrameError("declared length exceeds the body")
        depth += 1
        if (depth > depthMax) throw new FrameError("nested too deeply")
        left[depth] = children
        records[depth] = kind === record ? 1 : 0
      }
    }
    if (at > end) throw new FrameError("truncated body")
  }
}

const proto = new TextEncoder().encode("__proto__")

const refuseProto = (): never => {
  throw new FrameError("__proto__ is not allowed as a key")
}

/** Reads missing bytes as 0. The caller detects the truncation afterwards. */
const bigEndian = (bytes: Uint8Array, at: number, width: number): number => {
  let value = 0
  for (let i = 0; i < width; i++) value = value * 256 + (bytes[at + i] ?? 0)
  return value
}

// --- JSON ------------------------------------------------------------------------------------------------------------

const quote = 0x22
const backslash = 0x5c

/** Throws `FrameError` if the JSON is nested too deeply. Syntax is left to the parser. */
export const checkJson = (bytes: Uint8Array): void => {
  let depth = 0
  let inString = false
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at]!
    if (inString) {
      if (byte === backslash) at += 1
      else if (byte === quote) inString = false
    } else if (byte === quote) inString = true
    else if (byte === 0x5b || byte === 0x7b) {
      depth += 1
      if (depth > depthMax) throw new FrameError("nested too deeply")
    } else if (byte === 0x5d || byte === 0x7d) depth -= 1
  }
}

/**
 * Serialises plain data as JSON, with bytes as `{"$bytes":"00ff"}`. A record whose only key is `$bytes`, `$$bytes` and
 * so on is escaped with one more `$`, so `{"$bytes":1}` is written as `{"$$bytes":1}`.
 */
export const toJson = (value: unknown): string => JSON.stringify(value, written)

/** The inverse of `toJson`. Also reads ordinary JSON without `$bytes` keys. Throws on invalid input. */
export const fromJson = (text: string): unknown => read(JSON.parse(text))

const bytesKey = "$bytes"

/** Returns a record's only key if it is `$bytes` or an escaped form of it, otherwise null. */
const onlyKeyOf = (value: object): string | null => {
  let only: string | null = null
  for (const key in value) {
    if (only !== null || !key.endsWith(bytesKey)) return null
    only = key
  }
  if (only === null) return null
  for (let at = 0; at < only.length - bytesKey.length; at++) if (only[at] !== "$") return null
  return only
}

/**
 * The replacer for `JSON.stringify`. It reads the value from its holder, because a `Buffer` has already been through
 * `toJSON`.
 */
function written(this: unknown, name: string, given: unknown): unknown {
  if (typeof given !== "object" || given === null) return given
  const value = (this as { readonly [name: string]: object })[name]!
  if (value instanceof Uint8Array) return { [bytesKey]: Array.from(value, hexOf).join("") }
  if (Array.isArray(value)) return value
  const key = onlyKeyOf(value)
  return key === null ? given : { [`$${key}`]: (value as { readonly [key: string]: unknown })[key] }
}

/** Restores bytes and escaped keys, in place where possible. */
const read = (value: unknown): unknown => {
  if (typeof value !== "object" || value === null) return value
  const entries = value as { [key: string]: unknown }
  for (const key in entries) {
    if (key === "__proto__") refuseProto()
    const inner = entries[key]
    if (typeof inner === "object") entries[key] = read(inner)
  }
  const key = Array.isArray(value) ? null : onlyKeyOf(value)
  if (key === null) return value
  return key === bytesKey ? fromHex(entries[key]) : { [key.slice(1)]: entries[key] }
}

const hexOf = (byte: number): string => byte.toString(16).padStart(2, "0")

const fromHex = (text: unknown): Uint8Array => {
  if (typeof text !== "string" || text.length % 2 !== 0 || /[^0-9a-f]/.test(text)) {
    throw new FrameError("$bytes is not valid hex")
  }
  return Uint8Array.from({ length: text.length / 2 }, (_, i) => Number.parseInt(text.slice(2 * i, 2 * i + 2), 16))
}
