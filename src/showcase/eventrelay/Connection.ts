/**
 * One relay connection, with limits in both directions. A client that exceeds its rate limit is not read for a moment,
 * so TCP backpressure slows it down. A slow reader skips outdated events, and is disconnected if that is not enough.
 */
import { TokenBucket } from "../../core/network/admission/TokenBucket.ts"
import type { Client } from "../../core/network/eventrelay/Channel.ts"
import { Outbox } from "../../core/network/eventrelay/Outbox.ts"
import { lineBytesMax, type Reason } from "../../protocol/EventRelay.ts"
import { LineSplitter, tooLong } from "../../protocol/LineSplitter.ts"
import type { Wire } from "./RelayWire.ts"

export interface ConnectionLimits {
  /** The rate limit on incoming lines: the rate per second, and the burst size. Excess lines wait unread. */
  readonly linesPerSecond: number
  readonly linesAtOnce: number
  /** The rate limit on incoming bytes. */
  readonly bytesPerSecond: number
  readonly waitingBytesMax: number
  /** A client that reads nothing for this long is disconnected. */
  readonly stuckAfterMs: number
  /**
   * A WebSocket that has been sent nothing for this long is pinged, because proxies close idle connections.
   * @default 20000
   */
  readonly keepaliveMs: number
}

export const defaultLimits: ConnectionLimits = {
  linesPerSecond: 120,
  linesAtOnce: 240,
  bytesPerSecond: 256 * 1024,
  waitingBytesMax: 256 * 1024,
  stuckAfterMs: 10_000,
  keepaliveMs: 20_000
}

/** A reader counts as behind once its socket has been blocked for this long. Shorter blocks are normal. */
const behindAfterMs = 50

/** The approximate maximum size of one write. */
const writeBytesMax = 64 * 1024

/** The callbacks from a connection to the relay. */
export interface ConnectionOwner {
  readonly now: () => number
  readonly line: (connection: Connection, line: string) => void
  readonly refuse: (connection: Connection, reason: Reason, detail: string) => void
  readonly over: (connection: Connection, reason: Reason, detail: string) => void
  /** Flushes the connection at the end of this event loop turn. */
  readonly soon: (connection: Connection) => void
  /** The fraction of its normal rate limit that a sender currently has, from 0 to 1. */
  readonly share: (client: Client) => number
}

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true })

const decode = (bytes: Uint8Array): string | null => {
  try {
    return utf8.decode(bytes)
  } catch {
    return null
  }
}

export class Connection {
  readonly outbox = new Outbox()
  /** Whether the reader has fallen behind since this flag was last cleared. */
  wasBehind = false
  private readonly splitter = new LineSplitter(lineBytesMax)
  private readonly lines: TokenBucket
  private readonly bytes: TokenBucket
  /** Lines from the last chunk that have not been handled yet. */
  private unhandled: Array<Uint8Array | typeof tooLong> = []
  private resuming: NodeJS.Timeout | null = null
  private blockedSinceMs: number | null = null
  private writtenAtMs: number
  private scheduled = false
  private ending = false

  constructor(
    readonly client: Client,
    readonly wire: Wire,
    private readonly owner: ConnectionOwner,
    private readonly limits: ConnectionLimits
  ) {
    this.writtenAtMs = owner.now()
    this.lines = new TokenBucket(limits.linesPerSecond, limits.linesAtOnce, owner.now())
    this.bytes = new TokenBucket(limits.bytesPerSecond, limits.bytesPerSecond, owner.now())
  }

  /**
   * Queues a line, including its newline. It is sent at the end of this event loop turn, or when the reader is ready.
   */
  post(key: string | null, line: Uint8Array): void {
    if (this.ending) return
    this.outbox.put(key, line)
    if (this.blockedSinceMs !== null) {
      if (this.owner.now() - this.blockedSinceMs > behindAfterMs) this.wasBehind = true
      if (this.outbox.bytes > this.limits.waitingBytesMax) {
        this.owner.over(this, "slow", `More than ${this.limits.waitingBytesMax / 1024} KiB were waiting to be read.`)
      }
    } else if (!this.scheduled) {
      this.scheduled = true
      this.owner.soon(this)
    }
  }

  flush(): void {
    this.scheduled = false
    while (this.blockedSinceMs === null && !this.outbox.isEmpty) {
      this.writtenAtMs = this.owner.now()
      if (!this.wire.write(this.outbox.take(writeBytesMax))) this.blockedSinceMs = this.owner.now()
    }
  }

  drained(): void {
    this.blockedSinceMs = null
    this.flush()
  }

  /** Pings an idle WebSocket, and disconnects a reader that has been stuck for too long. */
  check(nowMs: number): void {
    if (nowMs - this.writtenAtMs >= this.limits.keepaliveMs) {
      this.writtenAtMs = nowMs
      this.wire.ask?.()
    }
    if (this.blockedSinceMs === null || nowMs - this.blockedSinceMs < this.limits.stuckAfterMs) return
    this.owner.over(this, "slow", `Nothing was read for ${this.limits.stuckAfterMs / 1000} s.`)
  }

  received(chunk: Uint8Array): void {
    if (this.ending) return
    this.unhandled.push(...this.splitter.push(chunk))
    const enough = this.bytes.take(chunk.length, this.owner.now())
    if (this.resuming !== null) return
    if (!enough) this.wait((chunk.length / this.limits.bytesPerSecond) * 1000)
    else this.handle()
  }

  /** Flushes and closes. The owner destroys the wire if the client does not close its side. */
  end(): void {
    if (this.ending) return
    this.blockedSinceMs = null
    this.flush()
    this.ending = true
    this.forget()
    this.wire.end()
  }

  forget(): void {
    this.ending = true
    if (this.resuming !== null) clearTimeout(this.resuming)
    this.resuming = null
    this.unhandled = []
    this.outbox.clear()
  }

  private handle(): void {
    let done = 0
    for (; done < this.unhandled.length && !this.ending; done++) {
      const share = this.owner.share(this.client)
      if (!this.lines.take(1 / share, this.owner.now())) break
      this.handleLine(this.unhandled[done]!)
    }
    if (this.ending) return
    this.unhandled.splice(0, done)
    if (this.unhandled.length > 0) this.wait(Math.max(20, 4_000 / this.limits.linesPerSecond))
  }

  private handleLine(bytes: Uint8Array | typeof tooLong): void {
    if (bytes === tooLong) {
      return this.owner.refuse(this, "too long", `A line must not exceed ${lineBytesMax} bytes.`)
    }
    const line = decode(bytes)
    if (line === null) this.owner.refuse(this, "no text", "Lines must be valid UTF-8.")
    else this.owner.line(this, line)
  }

  private wait(ms: number): void {
    this.wire.pause()
    this.resuming = setTimeout(() => {
      this.resuming = null
      this.handle()
      if (this.resuming === null && !this.ending) this.wire.resume()
    }, ms)
  }
}
