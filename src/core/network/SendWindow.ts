/**
 * Limits what a sender has in flight to what its link delivers in a round trip plus `queueMs`.
 *
 * A sender's own buffers say little about a narrow link, because the kernel and the routers queue seconds of data. So the
 * sender sometimes asks for a report, which the receiver sends once it has read everything before the request. The time that
 * a report takes gives both the link's rate and the length of its queue.
 */

/** The delay that the sender's own data may add to the link. */
const queueMs = 200
const windowBytes = { min: 2 * 1024, first: 8 * 1024, max: 4 * 1024 * 1024 }
/** One report can raise the window to this many times the bytes that it has tested. */
const growth = 8
const pieceBytes = { min: 1024, max: 64 * 1024 }
/** A quiet or a fast link needs few reports. */
const reportEvery = { bytes: 1024, ms: 200 }
const roundTripMsMax = 2_000
/** Reports are numbered from 1 to this, and then from 1 again. */
const reportsMax = 255

interface Request {
  readonly number: number
  readonly atMs: number
  /** The bytes sent so far, those of them that were unconfirmed, and those that cannot have arrived long before. */
  readonly sentBytes: number
  readonly flightBytes: number
  readonly testedBytes: number
}

export class SendWindow {
  /** `confirmedBytes` ≤ `askedBytes` ≤ `sentBytes`. They count from the start of the connection. */
  private sentBytes = 0
  private askedBytes = 0
  private confirmedBytes = 0
  private askedAtMs = -Infinity
  private lastNumber = 0
  /** The unanswered requests, oldest first. The window can close only while there is one, so a report always reopens it. */
  private readonly requests: Array<Request> = []
  private limitBytes = windowBytes.first
  /** The round trip without a queue. */
  private roundTripMs = roundTripMsMax

  constructor(private readonly now: () => number) {}

  /** The most that one write should carry. */
  get pieceBytes(): number {
    return Math.floor(Math.min(pieceBytes.max, Math.max(pieceBytes.min, this.limitBytes / 4)))
  }

  /** Whether more bytes may be sent. */
  get isOpen(): boolean {
    const { length } = this.requests
    return length === 0 || (length < reportsMax && this.sentBytes - this.confirmedBytes < this.limitBytes)
  }

  /** Whether the link has become much slower than the window assumes. Anything sent now would arrive stale. */
  get isStalled(): boolean {
    const oldest = this.requests[0]
    return oldest !== undefined && this.now() - oldest.atMs > this.roundTripMs + 2 * queueMs
  }

  /** Records bytes that are about to be written. Returns the number of the report to ask for after them, or 0. */
  sent(bytes: number): number {
    this.sentBytes += bytes
    const unaskedBytes = this.sentBytes - this.askedBytes
    if (unaskedBytes < reportEvery.bytes) return 0
    const isDue = unaskedBytes >= this.limitBytes / 2 || Math.abs(this.now() - this.askedAtMs) >= reportEvery.ms
    return isDue ? this.ask(bytes) : 0
  }

  /** Records bytes after which no report can be asked for. */
  sentUnasked(bytes: number): void {
    this.sentBytes += bytes
  }

  /** Returns the number of a report that covers everything sent so far. `bytes` of that have only just been written. */
  ask(bytes = 0): number {
    const { requests, sentBytes } = this
    if (requests.length === reportsMax) return this.lastNumber
    this.askedBytes = sentBytes
    this.askedAtMs = this.now()
    this.lastNumber = this.lastNumber % reportsMax + 1
    const flightBytes = sentBytes - this.confirmedBytes
    const testedBytes = requests.length === 0 ? bytes : flightBytes
    requests.push({ number: this.lastNumber, atMs: this.askedAtMs, sentBytes, flightBytes, testedBytes })
    return this.lastNumber
  }

  /** Takes a report, which also answers all earlier requests. Returns false if none was expected. */
  reported(number: number): boolean {
    const at = this.requests.findIndex((request) => request.number === number)
    const request = this.requests.splice(0, at + 1)[at]
    if (request === undefined) return false
    const { atMs, flightBytes, sentBytes, testedBytes } = request
    this.confirmedBytes = sentBytes
    const tookMs = Math.max(1, this.now() - atMs)
    // A queue only ever adds time, so a longer round trip is believed only if there was next to nothing to queue.
    const isBare = flightBytes <= windowBytes.min
    const longerMs = isBare ? Math.min(roundTripMsMax, (this.roundTripMs + tookMs) / 2) : this.roundTripMs
    this.roundTripMs = Math.min(tookMs, longerMs)
    const factor = (this.roundTripMs + queueMs) / tookMs
    const limitBytes = factor < 1
      ? factor * flightBytes
      : Math.max(this.limitBytes, Math.min(factor, growth) * testedBytes)
    this.limitBytes = Math.min(windowBytes.max, Math.max(windowBytes.min, limitBytes))
    return true
  }
}
