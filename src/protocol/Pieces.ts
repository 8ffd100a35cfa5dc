/**
 * The body format for part of a node's message to a client (see `core/client/session/FlowControl`). The format byte is followed by
 * a byte of flags, the number of a report that the client has to send (0 for none), and the length of the whole message in
 * four bytes. The pieces of two messages never mix, but whole messages may come between them.
 */

export interface Piece {
  readonly isFirst: boolean
  /** Whether the node has skipped views for this client since the previous piece. */
  readonly hasSkipped: boolean
  readonly report: number
  readonly totalBytes: number
  readonly bytes: Uint8Array
}

const formatPiece = 10
const headerBytes = 7

export const encodePiece = ({ bytes, hasSkipped, isFirst, report, totalBytes }: Piece): Uint8Array => {
  const body = new Uint8Array(headerBytes + bytes.length)
  body[0] = formatPiece
  body[1] = Number(isFirst) | Number(hasSkipped) << 1
  body[2] = report
  for (let at = 0; at < 4; at++) body[3 + at] = totalBytes >>> 24 - 8 * at
  body.set(bytes, headerBytes)
  return body
}

/** Null if the body is not a piece. */
export const readPiece = (body: Uint8Array): Piece | null =>
  body[0] !== formatPiece || body.length < headerBytes ? null : {
    isFirst: (body[1]! & 1) !== 0,
    hasSkipped: (body[1]! & 2) !== 0,
    report: body[2]!,
    totalBytes: body.subarray(3, headerBytes).reduce((sum, byte) => sum * 256 + byte),
    bytes: body.subarray(headerBytes)
  }
