/**
 * A byte stream and a newest-wins channel over two data channels.
 *
 * A large data channel message blocks all others, and browsers limit its size, so the stream travels in pieces. A data
 * channel also has no backpressure, so the reader grants credit. That bounds every buffer between the two nodes,
 * including the ports between a page and its Worker.
 *
 * Credit alone would let a snapshot fill a narrow link for many seconds, and the heartbeats behind it would be late. So the
 * stream also keeps to a `SendWindow`.
 */
import { Kind, type RtcCommand } from "../../../browser/webrtc/Driver.ts"
import { SendWindow } from "../../../core/network/SendWindow.ts"
import { viewOf } from "../../../core/network/udp/Packet.ts"

/** The maximum size of a data channel message. */
export const messageBytesMax = 16 * 1024
/** The maximum number of stream bytes that the peer has not yet read. */
export const windowBytes = 512 * 1024
const creditBytes = windowBytes / 8
const numberBytes = 4

export interface StreamHandler {
  readonly receive: (chunk: Uint8Array) => void
  readonly hint: (body: Uint8Array) => void
  /** The stream is no longer full. */
  readonly drained: () => void
  readonly ended: (reason: "closed" | "reset", detail: string) => void
}

/** The connection below a stream. */
export interface StreamOwner {
  readonly control: (command: RtcCommand) => void
  /** The stream accepts no more data, and the connection should close soon. */
  readonly closing: () => void
  /** A monotonic clock. */
  readonly nowMs: () => number
}

const ignored: StreamHandler = { receive: () => {}, hint: () => {}, drained: () => {}, ended: () => {} }

export class RtcStream {
  handler = ignored
  /** `ending` waits for credit to send the rest. */
  private phase: "open" | "ending" | "over" = "open"
  private unsent: Array<Uint8Array> = []
  private unsentBytes = 0
  private unreadBytes = 0
  private uncreditedBytes = 0
  private readonly hints = { sent: 0, received: 0 }
  private readonly window: SendWindow

  constructor(private readonly owner: StreamOwner) {
    this.window = new SendWindow(owner.nowMs)
  }

  /** Whether data is waiting for credit or for a report. Write more only after `drained`. */
  get isFull(): boolean {
    return this.unsentBytes > 0
  }

  write(chunks: ReadonlyArray<Uint8Array>): void {
    if (this.phase !== "open") return
    for (const chunk of chunks) {
      this.unsent.push(chunk)
      this.unsentBytes += chunk.length
    }
    this.flush()
  }

  /** Sends a hint, which may be lost. Returns false if it is too large. */
  post(body: Uint8Array): boolean {
    if (numberBytes + body.length > messageBytesMax) return false
    const bytes = new Uint8Array(numberBytes + body.length)
    viewOf(bytes).setUint32(0, ++this.hints.sent)
    bytes.set(body, numberBytes)
    if (this.phase === "open") this.owner.control({ _tag: "hint", bytes })
    return true
  }

  /** Sends the remaining data, then closes. */
  end(): void {
    if (this.phase !== "open") return
    this.phase = "ending"
    this.owner.closing()
    this.flush()
  }

  destroy(): void {
    if (this.phase === "open") this.owner.closing()
    this.finish(Kind.reset)
  }

  /** Handles a message from the reliable channel. */
  onMessage(bytes: Uint8Array): void {
    if (bytes.length > messageBytesMax) return this.onEnded("reset", "the peer sent an oversized message")
    switch (bytes[0]) {
      case Kind.piece:
        return this.onPiece(bytes.subarray(1))
      case Kind.credit:
        if (bytes.length !== 1 + numberBytes) return this.onEnded("reset", "the peer sent an invalid credit")
        return this.onCredit(viewOf(bytes).getUint32(1))
      case Kind.ask:
        return this.phase === "open" ? this.signal(Kind.report, bytes[1] ?? 0) : undefined
      case Kind.report:
        return this.window.reported(bytes[1] ?? 0) ? this.resume() : undefined
      case Kind.end:
        return this.onEnded("closed", "closed by the other side")
      case Kind.goodbye:
        return this.onEnded("closed", "the tab was closed")
      case Kind.reset:
        return this.onEnded("reset", "reset by the other side")
    }
  }

  /** Handles a message from the unordered channel, unless a newer one has overtaken it. */
  onHint(bytes: Uint8Array): void {
    if (this.phase !== "open" || bytes.length < numberBytes || bytes.length > messageBytesMax) return
    const number = viewOf(bytes).getUint32(0)
    // The difference wraps, like the numbers.
    if (((number - this.hints.received) | 0) <= 0) return
    this.hints.received = number
    this.handler.hint(bytes.subarray(numberBytes))
  }

  onEnded(reason: "closed" | "reset", detail: string): void {
    const wasOpen = this.phase === "open"
    this.destroy()
    if (wasOpen) this.handler.ended(reason, detail)
  }

  private onPiece(piece: Uint8Array): void {
    if (this.phase !== "open") return
    this.uncreditedBytes += piece.length
    if (this.uncreditedBytes >= creditBytes) {
      const bytes = Uint8Array.of(Kind.credit, 0, 0, 0, 0)
      viewOf(bytes).setUint32(1, this.uncreditedBytes)
      this.uncreditedBytes = 0
      this.owner.control({ _tag: "message", bytes })
    }
    this.handler.receive(piece)
  }

  private onCredit(bytes: number): void {
    this.unreadBytes = Math.max(0, this.unreadBytes - bytes)
    this.resume()
  }

  private signal(kind: number, number: number): void {
    this.owner.control({ _tag: "message", bytes: Uint8Array.of(kind, number) })
  }

  private resume(): void {
    if (!this.isFull) return
    this.flush()
    if (!this.isFull && this.phase === "open") this.handler.drained()
  }

  private flush(): void {
    // A stream that is ending has no time to wait for reports.
    const window = this.phase === "open" ? this.window : null
    let next = 0
    while (this.unsentBytes > 0 && this.unreadBytes < windowBytes) {
      if (window?.isOpen === false) break
      const pieceBytes = Math.min(messageBytesMax - 1, window?.pieceBytes ?? Infinity)
      const length = Math.min(pieceBytes, this.unsentBytes, windowBytes - this.unreadBytes)
      const bytes = new Uint8Array(1 + length)
      bytes[0] = Kind.piece
      for (let at = 1; at < bytes.length;) {
        const chunk = this.unsent[next]!
        const part = chunk.subarray(0, bytes.length - at)
        bytes.set(part, at)
        at += part.length
        if (part.length === chunk.length) next += 1
        else this.unsent[next] = chunk.subarray(part.length)
      }
      this.unsentBytes -= length
      this.unreadBytes += length
      this.owner.control({ _tag: "message", bytes })
      const report = window?.sent(length) ?? 0
      if (report !== 0) this.signal(Kind.ask, report)
    }
    this.unsent.splice(0, next)
    if (this.phase === "ending" && !this.isFull) this.finish(Kind.end)
  }

  private finish(kind: typeof Kind.end | typeof Kind.reset): void {
    if (this.phase === "over") return
    this.phase = "over"
    this.unsent = []
    this.unsentBytes = 0
    this.owner.control({ _tag: "message", bytes: Uint8Array.of(kind) })
  }
}
