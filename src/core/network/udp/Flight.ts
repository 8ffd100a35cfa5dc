/** Tracks the data packets in flight and matches them against the peer's acks. */
import type { Ack, Content } from "./Chunks.ts"

/** A packet with contents that is neither acknowledged nor declared lost. */
export interface Sent {
  readonly number: number
  readonly atMs: number
  readonly contents: ReadonlyArray<Content>
}

/** The result of processing an ack. */
export interface News {
  readonly received: ReadonlyArray<Sent>
  /** A round-trip sample in milliseconds, or null if the ack gives none. */
  readonly sampleMs: number | null
  /** Whether an acknowledged packet had been declared lost but was only reordered. */
  readonly overtaken: boolean
}

/** The number of packets whose send times are kept. */
const remembered = 1_024
/** The number of lost packets that are kept, since they may only be late. */
const givenUpMax = 256

export class Flight {
  /** Keyed by packet number, in sending order. */
  private readonly sent = new Map<number, Sent>()
  /** The send times of all packets, including empty ones, indexed by number modulo the length. */
  private readonly times = new Float64Array(remembered)
  private readonly givenUp = new Map<number, Sent>()
  /** Packets below this number were declared lost because later ones were acknowledged. */
  private overtakenBelow = 0
  private largestAcked = -1
  /** The number of the next packet. */
  next = 0
  /** When the last packet with contents was sent, or the retransmission timer last fired. */
  lastAtMs = 0

  /** The number of packets with contents in flight. */
  get size(): number {
    return this.sent.size
  }

  /** The distance back to the oldest packet that still needs an ack. */
  get awaited(): number {
    const [oldest] = this.sent.keys()
    return oldest === undefined ? 0 : this.next - oldest
  }

  record(contents: ReadonlyArray<Content>, nowMs: number): void {
    const number = this.next++
    this.times[number % remembered] = nowMs
    if (contents.length === 0) return
    this.lastAtMs = nowMs
    this.sent.set(number, { number, atMs: nowMs, contents })
  }

  /** Removes the packets that an ack covers. */
  acked(ack: Ack, nowMs: number): News {
    const received: Array<Sent> = []
    // Ignore an ack for a packet that was never sent.
    if (ack.largest >= this.next) return { received, sampleMs: null, overtaken: false }
    take(this.sent, ack, (packet) => received.push(packet))
    let overtaken = false
    take(this.givenUp, ack, (packet) => {
      received.push(packet)
      if (packet.number < this.overtakenBelow) overtaken = true
    })
    if (ack.largest <= this.largestAcked) return { received, sampleMs: null, overtaken }
    this.largestAcked = ack.largest
    const known = ack.largest >= this.next - remembered
    const sampleMs = nowMs - this.times[ack.largest % remembered]! - ack.delayMs
    return { received, sampleMs: known ? Math.max(0, sampleMs) : null, overtaken }
  }

  /**
   * Removes and returns the lost packets: those older than `reorderingMs` for which a later packet has been
   * acknowledged.
   */
  lost(reorderingMs: number, nowMs: number): ReadonlyArray<Sent> {
    const lost: Array<Sent> = []
    for (const [number, packet] of this.sent) {
      if (number >= this.largestAcked || packet.atMs + reorderingMs > nowMs) break
      this.giveUp(number, packet)
      this.overtakenBelow = number + 1
      lost.push(packet)
    }
    return lost
  }

  /** When `lost` will next return a packet, or Infinity if none is expected. */
  lostAt(reorderingMs: number): number {
    const [oldest] = this.sent.values()
    return oldest === undefined || oldest.number >= this.largestAcked ? Infinity : oldest.atMs + reorderingMs
  }

  /** Declares up to `count` of the oldest packets lost and returns them. */
  oldest(count: number): ReadonlyArray<Sent> {
    const oldest: Array<Sent> = []
    for (const [number, packet] of this.sent) {
      if (oldest.length === count) break
      this.giveUp(number, packet)
      oldest.push(packet)
    }
    return oldest
  }

  private giveUp(number: number, packet: Sent): void {
    this.sent.delete(number)
    this.givenUp.set(number, packet)
    if (this.givenUp.size <= givenUpMax) return
    const [first] = this.givenUp.keys()
    this.givenUp.delete(first!)
  }
}

/** Removes the packets that an ack reports as received, and calls `each` for them. */
const take = (packets: Map<number, Sent>, { largest, lowest, missing }: Ack, each: (packet: Sent) => void): void => {
  let range = missing.length - 1
  for (const [number, packet] of packets) {
    if (number > largest) return
    if (number < lowest) continue
    while (range >= 0 && missing[range]![1] < number) range--
    if (range >= 0 && missing[range]![0] <= number) continue
    packets.delete(number)
    each(packet)
  }
}
