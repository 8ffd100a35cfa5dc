/**
 * Delivers messages once and in order over paths that come and go. The sender numbers its messages and keeps them until
 * they are acknowledged. Every path starts at the oldest of those, so the receiver only ever needs the next number
 * (go-back-N). Numbers are sent modulo 2^32.
 */

/** The number of the last message that was sent on one path. Set it to 0 to resend. */
export interface Cursor {
  sent: number
}

export class Sequence {
  /** The number of messages that have been received in order. */
  received = 0
  /** The number of messages that the peer has acknowledged. */
  acknowledged = 0
  private queuedBytes = 0
  /** `offset` is the size of all earlier messages. */
  private readonly kept: Array<{ readonly bytes: Uint8Array; readonly offset: number }> = []

  /** The size of the unacknowledged messages. */
  get keptBytes(): number {
    return this.queuedBytes - (this.kept[0]?.offset ?? this.queuedBytes)
  }

  add(bytes: Uint8Array): void {
    this.kept.push({ bytes, offset: this.queuedBytes })
    this.queuedBytes += bytes.length
  }

  /** Sends the messages that a path has not carried yet, while fewer than `windowBytes` are unacknowledged on it. */
  flush(cursor: Cursor, windowBytes: number, send: (number: number, bytes: Uint8Array) => void): void {
    for (cursor.sent = Math.max(cursor.sent, this.acknowledged);;) {
      const next = this.kept[cursor.sent - this.acknowledged]
      if (next === undefined || next.offset - this.kept[0]!.offset >= windowBytes) return
      send(++cursor.sent, next.bytes)
    }
  }

  /** Returns whether the acknowledgement is new. One of messages that were never sent is ignored. */
  acknowledge(number: number): boolean {
    const count = (number - this.acknowledged) | 0
    if (count <= 0 || count > this.kept.length) return false
    this.kept.splice(0, count)
    this.acknowledged += count
    return true
  }

  /** Only the `next` message is delivered. After a `gap`, the path has lost one. */
  accept(number: number): "next" | "copy" | "gap" {
    const ahead = (number - this.received) | 0
    if (ahead !== 1) return ahead < 1 ? "copy" : "gap"
    this.received += 1
    return "next"
  }
}
