/**
 * The frames of an append-only file: three bytes of length, a check byte for the length, a kind, a body, and a CRC-32C
 * chained from the previous frame. The chain makes a frame valid only in its own position, not after a lost frame or as
 * a leftover of another file.
 */
import { crc32c } from "../../network/udp/Crc32c.ts"

export interface Frame {
  readonly kind: number
  readonly body: Uint8Array
}

const headBytes = 5
const sumBytes = 4
export const frameBytesMax = 2 ** 24 - 1

const checkOf = (length: number): number => (length ^ length >>> 8 ^ length >>> 16 ^ 0xa5) & 0xff

const put = (bytes: Uint8Array, at: number, word: number): void => {
  for (let byte = 0; byte < 4; byte++) bytes[at + byte] = word >>> 8 * byte
}

const wordAt = (bytes: Uint8Array, at: number): number =>
  (bytes[at]! | bytes[at + 1]! << 8 | bytes[at + 2]! << 16 | bytes[at + 3]! << 24) >>> 0

const sumOf = ({ body, kind }: Frame, chain: number): number => crc32c(body, body.length, chain ^ kind)

/** Writes the frames of one file, from its start. */
export class FrameWriter {
  private chain = 0
  /** Bytes produced so far. */
  size = 0

  /** Returns the file's next bytes. @throws RangeError if a body is larger than `frameBytesMax`. */
  write(frames: ReadonlyArray<Frame>): Uint8Array {
    const bytes = new Uint8Array(frames.reduce((sum, { body }) => sum + headBytes + body.length + sumBytes, 0))
    let at = 0
    for (const frame of frames) {
      const { length } = frame.body
      if (length > frameBytesMax) throw new RangeError(`a record of ${length} bytes is too large`)
      put(bytes, at, length | checkOf(length) << 24)
      bytes[at + 4] = frame.kind
      bytes.set(frame.body, at + headBytes)
      this.chain = sumOf(frame, this.chain)
      put(bytes, at + headBytes + length, this.chain)
      at += headBytes + length + sumBytes
    }
    this.size += at
    return bytes
  }
}

/** `torn`: the last write is incomplete, as after a power cut. `damaged`: bytes changed after they were written. */
export type Ending = "whole" | "torn" | "damaged"

/** Reads frames up to the first invalid one. Bodies are views into `bytes`. Never throws. */
export const readFrames = (bytes: Uint8Array): { readonly frames: ReadonlyArray<Frame>; readonly ending: Ending } => {
  const frames: Array<Frame> = []
  // After a crash, some file systems show a file's new length with zeros in place of its new bytes.
  const written = bytes.findLastIndex((byte) => byte !== 0) + 1
  let chain = 0
  for (let at = 0; at < bytes.length;) {
    const length = wordAt(bytes, at) & frameBytesMax
    if (bytes[at + 3] !== checkOf(length)) return { frames, ending: written < at + 4 ? "torn" : "damaged" }
    const end = at + headBytes + length
    if (end + sumBytes > bytes.length) return { frames, ending: "torn" }
    const frame = { kind: bytes[at + 4]!, body: bytes.subarray(at + headBytes, end) }
    chain = sumOf(frame, chain)
    if (wordAt(bytes, end) !== chain) return { frames, ending: written <= end ? "torn" : "damaged" }
    frames.push(frame)
    at = end + sumBytes
  }
  return { frames, ending: "whole" }
}
