/**
 * One direction of a narrow link. Its connections take turns to fill its router's queue, and keep the rest at their senders.
 * A connection's two channels take turns too, one whole message at a time, as in SCTP.
 */

const routerQueueMs = 200
/** IP, UDP, DTLS and SCTP, in each packet. */
const headerBytes = 100
const packetBytes = 1_200

interface Message {
  leftBytes: number
  readonly deliver: () => void
}

export class Bottleneck {
  bytesPerMs = Infinity
  carriedBytes = 0
  private readonly flows = new Map<unknown, { readonly channels: [Array<Message>, Array<Message>]; turn: 0 | 1 }>()
  /** The packets in the router. Only a message's last one delivers anything. */
  private readonly queued: Array<Message> = []
  private queuedBytes = 0

  get isNarrow(): boolean {
    return this.bytesPerMs < Infinity || this.flows.size + this.queued.length > 0
  }

  add(connection: unknown, channel: 0 | 1, bytes: number, deliver: () => void): void {
    const flow = this.flows.get(connection) ?? { channels: [[], []], turn: channel }
    flow.channels[channel].push({ leftBytes: bytes + headerBytes * Math.ceil(bytes / packetBytes), deliver })
    this.flows.set(connection, flow)
  }

  /** A closed connection sends no more. */
  drop(connection: unknown): void {
    this.flows.delete(connection)
  }

  advance(ms: number): void {
    while (this.flows.size > 0 && this.queuedBytes < this.bytesPerMs * routerQueueMs) this.admitPacket()
    for (let budget = this.bytesPerMs * ms; budget > 0 && this.queued.length > 0;) {
      const bytes = Math.min(budget, this.queued[0]!.leftBytes)
      budget -= bytes
      this.carriedBytes += bytes
      this.queuedBytes -= bytes
      if ((this.queued[0]!.leftBytes -= bytes) === 0) this.queued.shift()!.deliver()
    }
  }

  private admitPacket(): void {
    const [connection, flow] = this.flows.entries().next().value!
    if (flow.channels[flow.turn].length === 0) flow.turn = flow.turn === 0 ? 1 : 0
    const channel = flow.channels[flow.turn]
    const leftBytes = Math.min(packetBytes + headerBytes, channel[0]!.leftBytes)
    const isLast = (channel[0]!.leftBytes -= leftBytes) === 0
    this.queued.push({ leftBytes, deliver: isLast ? channel.shift()!.deliver : () => {} })
    this.queuedBytes += leftBytes
    if (isLast) flow.turn = flow.turn === 0 ? 1 : 0
    this.flows.delete(connection)
    if (flow.channels.some(({ length }) => length > 0)) this.flows.set(connection, flow)
  }
}
