/**
 * Paces a node's messages to one client, over a socket or a tunnel alike. They leave in order, as fast as the `SendWindow`
 * allows, and a large one in pieces. The rest waits here rather than in the link, where an answer could not overtake it.
 */
import { encodePiece } from "../../../protocol/Pieces.ts"
import { SendWindow } from "../../network/SendWindow.ts"

export interface Link {
  readonly send: (body: Uint8Array) => void
  /** Whether its own buffer is full. A client could otherwise fill it with reports of data that it has not read. */
  readonly isFull: () => boolean
}

export class FlowControl {
  /** The bytes that have not been passed to the link. */
  waitingBytes = 0
  private readonly waiting: Array<Uint8Array> = []
  /** How much of the first waiting message has left. */
  private offset = 0
  private hasSkipped = false
  private readonly window: SendWindow

  constructor(private readonly link: Link, now: () => number) {
    this.window = new SendWindow(now)
  }

  /** Whether a view would have to wait, so that a later one should be sent instead. */
  get isBusy(): boolean {
    return this.waitingBytes > 0 || !this.window.isOpen || this.window.isStalled
  }

  /** The messages that have not left completely. */
  get waitingCount(): number {
    return this.waiting.length
  }

  /** The next piece tells the client, so that it can show a weak connection. */
  skipped(): void {
    this.hasSkipped = true
  }

  /** Returns what to write for this message at once, or null if it has been queued. Call `pump` in that case. */
  pass(body: Uint8Array): Uint8Array | null {
    const { window } = this
    if (this.waitingBytes === 0 && window.isOpen && body.length <= window.pieceBytes) return this.piece(body, 0, body)
    this.waiting.push(body)
    this.waitingBytes += body.length
    return null
  }

  /** Records a small message that has overtaken the waiting ones. */
  overtook(body: Uint8Array): void {
    this.window.sentUnasked(body.length)
  }

  /** Takes the client's report. Returns false if none was expected. */
  reported(number: number): boolean {
    return this.window.reported(number)
  }

  /** Sends as much as the window allows. */
  pump(): void {
    while (this.waitingBytes > 0 && this.window.isOpen && !this.link.isFull()) this.sendPiece()
  }

  /** Sends everything, because the connection is about to close. */
  finish(): void {
    while (this.waitingBytes > 0) this.sendPiece()
  }

  private sendPiece(): void {
    const { offset } = this
    const body = this.waiting[0]!
    const bytes = body.subarray(offset, offset + this.window.pieceBytes)
    this.waitingBytes -= bytes.length
    this.offset = (offset + bytes.length) % body.length
    if (this.offset === 0) this.waiting.shift()
    this.link.send(this.piece(body, offset, bytes))
  }

  /** A whole message that asks for no report goes as it is, so that a room's clients can share its frame. */
  private piece(body: Uint8Array, offset: number, bytes: Uint8Array): Uint8Array {
    const report = this.window.sent(bytes.length)
    if (report === 0 && bytes.length === body.length) return body
    const { hasSkipped } = this
    this.hasSkipped = false
    return encodePiece({ isFirst: offset === 0, hasSkipped, report, totalBytes: body.length, bytes })
  }
}
