/**
 * Framing for byte streams: a 4-byte big-endian length, followed by a body of that length. Datagrams and WebSocket
 * messages are bodies without the length.
 *
 * A body's first byte gives its format: 0 is MessagePack, 1 is JSON (for debugging), 2 is an encrypted record (in
 * private clusters), 3 and 7 to 9 are views (`ViewBits`), 4 to 6 are packed events and their acknowledgements (`LinkBody`), and
 * 10 is a piece of a message (`Pieces`). Every frame names its own format, so nodes that write MessagePack and JSON can work together.
 */
import { unpack } from "./Msgpack.ts"
import { MsgpackWriter } from "./MsgpackWriter.ts"
import { checkJson, FrameError, fromJson, toJson } from "./PlainJson.ts"

export { depthMax, FrameError } from "./PlainJson.ts"

export type Format = "msgpack" | "json"

/** The maximum body size on an established link. A snapshot of a large state must fit. */
export const bodyBytesMax = 4 * 1024 * 1024
/** The maximum body size during the handshake, and from clients. */
export const strangerBodyBytesMax = 16 * 1024
export const lengthBytes = 4

export const formatMsgpack = 0
const formatJson = 1
export const formatSealed = 2
export const formatPacked = 4
export const formatPackedAsking = 5
export const formatHolds = 6
export const formatView = 8
export const formatOwnView = 9

const writer = new MsgpackWriter()
const utf8 = new TextEncoder()
const fromUtf8 = new TextDecoder("utf-8", { fatal: true })

/**
 * Encodes plain data, nested at most `depthMax` deep, as a body. Throws only for values that cannot be serialised, such
 * as functions and cycles. Other non-plain values, such as dates and maps, are rejected by the receiver.
 */
export const encodeBody = (value: unknown, format: Format): Uint8Array => {
  const payload = format === "json" ? utf8.encode(toJson(value)) : writer.write(value)
  const body = new Uint8Array(payload.length + 1)
  body[0] = format === "json" ? formatJson : formatMsgpack
  body.set(payload, 1)
  return body
}

/**
 * Decodes a body to plain data, nested at most `depthMax` deep, which the caller must validate with a schema. Throws
 * only `FrameError`, whatever the input.
 */
export const decodeBody = (body: Uint8Array): unknown => {
  if (body.length < 2) throw new FrameError("empty body")
  const payload = new Uint8Array(body.buffer, body.byteOffset + 1, body.length - 1)
  try {
    switch (body[0]) {
      case formatMsgpack:
        return unpack(payload)
      case formatJson:
        checkJson(payload)
        return fromJson(fromUtf8.decode(payload))
    }
  } catch (cause) {
    if (cause instanceof FrameError) throw cause
    throw new FrameError("malformed body", { cause })
  }
  throw new FrameError(`unknown format ${body[0]}`)
}

/**
 * Prepends a numeric field to an encoded body without re-encoding it, so that a broadcast is encoded once and numbered
 * per recipient. `body` must be a MessagePack object with fewer than 15 fields, none of them called `name`. `name` must
 * be ASCII and shorter than 32 characters, and `value` between 0 and 2³² − 1.
 */
export const withNumber = (body: Uint8Array, name: string, value: number): Uint8Array => {
  const numbered = new Uint8Array(body.length + name.length + 6)
  numbered[1] = widenedHeader(body)
  numbered[2] = 0xa0 | name.length
  utf8.encodeInto(name, numbered.subarray(3))
  const at = 3 + name.length
  numbered[at] = 0xce
  new DataView(numbered.buffer).setUint32(at + 1, value)
  numbered.set(body.subarray(2), at + 5)
  return numbered
}

/** Like `withNumber`, for any plain value. */
export const withField = (body: Uint8Array, name: string, value: unknown): Uint8Array => {
  const field = encodeBody({ [name]: value }, "msgpack")
  const widened = new Uint8Array(body.length + field.length - 2)
  widened.set(field)
  widened[1] = widenedHeader(body)
  widened.set(body.subarray(2), field.length)
  return widened
}

/** The header of the body's MessagePack object, with one more field. */
const widenedHeader = (body: Uint8Array): number => {
  const fields = body[1]! & 0x0f
  if (body[0] !== formatMsgpack || body[1]! >> 4 !== 0x8 || fields === 15) {
    throw new FrameError("body is not a MessagePack object with fewer than 15 fields")
  }
  return 0x80 | (fields + 1)
}

export const frameOf = (body: Uint8Array): Uint8Array => {
  const frame = new Uint8Array(lengthBytes + body.length)
  new DataView(frame.buffer).setUint32(0, body.length)
  frame.set(body, lengthBytes)
  return frame
}

/** Encodes a value as a complete frame: length and body. */
export const encodeFrame = (value: unknown, format: Format): Uint8Array =>
  format === "json"
    ? framed(formatJson, utf8.encode(toJson(value)))
    : framed(formatMsgpack, writer.write(value))

/** Frames a payload that is already encoded in `format`. */
export const framed = (format: number, payload: Uint8Array): Uint8Array => {
  const length = payload.length + 1
  const frame = new Uint8Array(lengthBytes + length)
  frame[0] = length >>> 24
  frame[1] = length >>> 16
  frame[2] = length >>> 8
  frame[3] = length
  frame[4] = format
  frame.set(payload, lengthBytes + 1)
  return frame
}

/**
 * Splits a byte stream into bodies. Each length is checked against the maximum before anything is buffered. At most one
 * incomplete frame is held, in a buffer that grows with the bytes received rather than the declared length. The
 * splitter is unusable after a `FrameError`.
 */
export class FrameSplitter {
  private pending = nothing
  private pendingBytes = 0

  constructor(private max: number) {}

  /** Changes the maximum body size, typically after the handshake. It applies from the next frame on. */
  allow(max: number): void {
    this.max = max
  }

  /**
   * Returns the bodies that this chunk completes, in order. They share the chunks' memory and are valid until it
   * changes.
   */
  push(chunk: Uint8Array): ReadonlyArray<Uint8Array> {
    const bodies: Array<Uint8Array> = []
    this.feed(chunk, (body) => {
      bodies.push(body)
      return true
    })
    return bodies
  }

  /**
   * Calls `each` with the bodies that this chunk completes, until it returns false. The next frame's length is read
   * only after the call, so `allow` takes effect immediately. Bodies share memory as in `push`.
   */
  feed(chunk: Uint8Array, each: (body: Uint8Array) => boolean): void {
    let bytes = chunk
    if (this.pendingBytes > 0) {
      this.keep(chunk)
      if (this.pendingBytes < lengthBytes) return
      if (this.pendingBytes < lengthBytes + this.lengthAt(this.pending, 0)) return
      bytes = this.pending.subarray(0, this.pendingBytes)
      this.pending = nothing
      this.pendingBytes = 0
    }
    let at = 0
    while (bytes.length - at >= lengthBytes) {
      const length = this.lengthAt(bytes, at)
      const from = at + lengthBytes
      if (bytes.length - from < length) break
      at = from + length
      if (!each(bytes.subarray(from, at))) return
    }
    if (at < bytes.length) this.keep(at === 0 ? bytes : bytes.subarray(at))
  }

  /**
   * Copies the bytes, so that a short remainder does not retain a whole chunk and many small chunks share one buffer.
   */
  private keep(bytes: Uint8Array): void {
    const length = this.pendingBytes + bytes.length
    if (length > this.pending.length) {
      const grown = new Uint8Array(Math.max(length, this.pending.length * 2, 64))
      grown.set(this.pending.subarray(0, this.pendingBytes))
      this.pending = grown
    }
    this.pending.set(bytes, this.pendingBytes)
    this.pendingBytes = length
  }

  private lengthAt(bytes: Uint8Array, at: number): number {
    const length = ((bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!) >>> 0
    if (length < 2) throw new FrameError(`frame length ${length} is too short`)
    if (length > this.max) throw new FrameError(`frame length ${length} exceeds the limit of ${this.max}`)
    return length
  }
}

const nothing = new Uint8Array(0)
