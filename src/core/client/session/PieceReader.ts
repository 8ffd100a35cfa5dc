/** A client's end of `FlowControl`. It joins the pieces of messages, and notices a link that is too narrow for the game. */
import { viewBytesMax } from "../../../protocol/Limits.ts"
import { type Piece, readPiece } from "../../../protocol/Pieces.ts"
import type { Read } from "../../../protocol/SessionRequests.ts"

/** How much of a large message has arrived. */
export interface Download {
  readonly receivedBytes: number
  readonly totalBytes: number
}

/** One skipped view is only a hiccup. A link is weak once skips have gone on for this long, and until they stop for as long. */
const weakAfterMs = 2_000
/** A message that arrives sooner is not worth a progress bar. */
const slowAfterMs = 300

export class PieceReader {
  private message: { readonly bytes: Uint8Array; readonly sinceMs: number; length: number } | null = null
  private firstSkipMs = -Infinity
  private lastSkipMs = -Infinity

  /** Returns the message that this body is or completes, or null. `send` gets the report that a piece asks for. */
  take(body: Uint8Array, nowMs: number, send: (read: typeof Read.Type) => void): Uint8Array | null {
    const piece = readPiece(body)
    if (piece === null) return body
    if (piece.report !== 0) send({ _tag: "read", report: piece.report })
    return this.add(piece, nowMs)
  }

  /** Returns the message that this piece completes, or null. */
  add({ bytes, hasSkipped, isFirst, totalBytes }: Piece, nowMs: number): Uint8Array | null {
    if (hasSkipped && nowMs - this.lastSkipMs > weakAfterMs) this.firstSkipMs = nowMs
    if (hasSkipped) this.lastSkipMs = nowMs
    if (isFirst) {
      this.message = null
      if (bytes.length === totalBytes) return bytes
      // A view has a shared and a private part.
      if (totalBytes <= 2 * viewBytesMax) {
        this.message = { bytes: new Uint8Array(totalBytes), sinceMs: nowMs, length: 0 }
      }
    }
    const { message } = this
    if (message?.bytes.length !== totalBytes || message.length + bytes.length > totalBytes) return null
    message.bytes.set(bytes, message.length)
    message.length += bytes.length
    if (message.length < totalBytes) return null
    this.message = null
    return message.bytes
  }

  /** Set while a message is taking long to arrive. */
  download(nowMs: number): Download | undefined {
    const { message } = this
    return message === null || nowMs - message.sinceMs < slowAfterMs
      ? undefined
      : { receivedBytes: message.length, totalBytes: message.bytes.length }
  }

  isWeak(nowMs: number): boolean {
    return nowMs - this.lastSkipMs <= weakAfterMs && this.lastSkipMs - this.firstSkipMs >= weakAfterMs
  }
}
