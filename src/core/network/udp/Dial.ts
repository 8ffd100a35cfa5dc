/** The dialler's side of the handshake, without I/O. */
import { type ConnectionId, encode, type Packet } from "./Packet.ts"

/** The initial and maximum delay before an unanswered hello is resent, and the backoff factor. */
const againMsFirst = 40
const againMsMax = 250
const againFactor = 1.5

/** The listener's acceptance. The connection continues on `port`. */
export interface Accepted {
  readonly id: ConnectionId
  readonly port: number
}

export class Dial {
  private cookie: Uint8Array | null = null
  private againMs = againMsFirst
  /** When `transmit` has something to send next. */
  timeoutAtMs: number

  /** `dialer` is this end's random half of the connection id. */
  constructor(private readonly dialer: number, nowMs: number) {
    this.timeoutAtMs = nowMs
  }

  /** Handles a packet from the listener. Returns null until the connection is accepted. */
  receive(packet: Packet, nowMs: number): Accepted | null {
    if (packet._tag === "retry" && packet.dialer === this.dialer && this.cookie === null) {
      this.cookie = packet.cookie
      this.againMs = againMsFirst
      this.timeoutAtMs = nowMs
    }
    return packet._tag === "accept" && packet.id.dialer === this.dialer ? { id: packet.id, port: packet.port } : null
  }

  /** The datagram to be sent now, or null. */
  transmit(nowMs: number): Uint8Array | null {
    if (nowMs < this.timeoutAtMs) return null
    // A cookie that has gone unanswered for this long may have expired.
    if (this.againMs >= againMsMax) this.cookie = null
    this.timeoutAtMs = nowMs + this.againMs
    this.againMs = Math.min(againMsMax, this.againMs * againFactor)
    return encode({ _tag: "hello", dialer: this.dialer, cookie: this.cookie })
  }
}
