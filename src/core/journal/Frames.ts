/**
 * Frames of a file that is only appended to: three bytes of length, one that checks those, a kind, a body, and a CRC-32C that goes on
 * from the frame before. By that chain a frame counts only in its own place: not behind a lost one, nor as the rest of another file.
 */
import { crc32c } from "../udp/Crc32c.ts"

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

/** Of one file, from its beginning. */
export class FrameWriter {
  private chain = 0
  /** How many bytes it has made. */
  size = 0

  /** The file's next bytes. @throws RangeError on a body of more than `frameBytesMax`. */
  write(frames: ReadonlyArray<Frame>): Uint8Array {
    const bytes = new Uint8Array(frames.reduce((sum, { body }) => sum + headBytes + body.length + sumBytes, 0))
    let at = 0
    for (const frame of frames) {
      const { length } = frame.body
      if (length > frameBytesMax) throw new RangeError(`a record of ${length} bytes`)
      put(bytes, at, length | checkOf(length) << 24)
      bytes[at + 4] = frame.kind
      bytes.set(frame.body, at + headBytes)
      put(bytes, at + headBytes + length, this.chain = sumOf(frame, this.chain))
      at += headBytes + length + sumBytes
    }
    this.size += at
    return bytes
  }
}

/** `torn`: the last write did not get to its end, as after a power cut. `damaged`: what was written has changed. */
export type Ending = "whole" | "torn" | "damaged"

/** All frames up to the first that is none. Bodies are views of the bytes. Never throws. */
export const readFrames = (bytes: Uint8Array): { readonly frames: ReadonlyArray<Frame>; readonly ending: Ending } => {
  const frames: Array<Frame> = []
  // Some file systems have a file's new length before its new bytes, and show zeros meanwhile.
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
