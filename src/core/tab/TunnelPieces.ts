/** Splits a session's messages, which may be larger than a link's frame, and joins them again. */
import { joined } from "../../protocol/Bytes.ts"
import type { Piece } from "../../protocol/Tunnel.ts"

const pieceBytes = 256 * 1024

export const split = (id: number, body: Uint8Array, send: (piece: Piece) => void): void => {
  let rest = body
  for (; rest.length > pieceBytes; rest = rest.subarray(pieceBytes)) send([id, rest.subarray(0, pieceBytes), false])
  send([id, rest, true])
}

export class Joiner {
  private readonly parts: Array<Uint8Array> = []

  constructor(private readonly bytesMax: number) {}

  /** Returns the message once it is complete. */
  add([, bytes, isLast]: Piece): Uint8Array | "incomplete" | "too large" {
    const { parts } = this
    if (bytes.length > pieceBytes || parts.length * pieceBytes + bytes.length > this.bytesMax) return "too large"
    if (isLast) return parts.length === 0 ? bytes : joined([...parts.splice(0), bytes])
    // The link may reuse its buffer.
    parts.push(new Uint8Array(bytes))
    return "incomplete"
  }
}
