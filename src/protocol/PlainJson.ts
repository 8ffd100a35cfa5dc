/**
 * Plain data is what messages may contain: null, booleans, numbers, strings, bytes, arrays and records with string keys
 * (except `__proto__`, which is special in JavaScript). MessagePack supports all of these; in JSON, bytes are written
 * as hex.
 *
 * Incoming JSON is scanned before it is parsed, so that deep nesting cannot overflow the stack. See also `Msgpack`.
 */

/** The maximum nesting depth of arrays and records in a body. In JSON, bytes count as a record. */
export const depthMax = 64

/** A malformed body or length. The rest of the stream can no longer be trusted. */
export class FrameError extends Error {
  readonly _tag = "FrameError"
}

export const refuseProto = (): never => {
  throw new FrameError("__proto__ is not allowed as a key")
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
  if (value instanceof Uint8Array) return { [bytesKey]: toHex(value) }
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

const digits = "0123456789abcdef"

/** A state may hold megabytes, so neither direction makes a string for each byte. */
const toHex = (bytes: Uint8Array): string => {
  const codes = new Uint8Array(2 * bytes.length)
  for (let at = 0; at < bytes.length; at++) {
    codes[2 * at] = digits.charCodeAt(bytes[at]! >> 4)
    codes[2 * at + 1] = digits.charCodeAt(bytes[at]! & 15)
  }
  return new TextDecoder().decode(codes)
}

const digitOf = (code: number): number => code - (code < 0x61 ? 0x30 : 0x57)

const fromHex = (text: unknown): Uint8Array => {
  if (typeof text !== "string" || text.length % 2 !== 0 || /[^0-9a-f]/.test(text)) {
    throw new FrameError("$bytes is not valid hex")
  }
  const bytes = new Uint8Array(text.length / 2)
  for (let at = 0; at < bytes.length; at++) {
    bytes[at] = digitOf(text.charCodeAt(2 * at)) << 4 | digitOf(text.charCodeAt(2 * at + 1))
  }
  return bytes
}
