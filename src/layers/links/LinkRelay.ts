/**
 * Links by way of others, for two nodes that cannot reach each other. A relayed link is a link like any other, with a
 * handshake of its own, but for its wire: that wraps frames for whoever is next on the way. Who carries them keeps nothing of it.
 */
import { Schema } from "effect"
import { TokenBucket } from "../../core/admission/TokenBucket.ts"
import type { Carriers } from "../../core/Ways.ts"
import { frameOf, lengthBytes } from "../../protocol/Frame.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import type { RelayMessage } from "../../protocol/Relay.ts"
import { isLoopback } from "../sockets/Networks.ts"
import type { DialOutcome, Link, LinkEnd, Wire } from "./Link.ts"

/** What is carried for one neighbour, in bytes a second, and at once. */
const carriedBytesPerSecond = 8 * 1024 * 1024
const carriedBytesAtOnce = 16 * 1024 * 1024

const readHello = bodyReader(
  Schema.Tuple(Schema.Literal("handshake"), Schema.Struct({ _tag: Schema.Literal("hello") }))
)

/** What a relay needs of its mesh. */
export interface RelayOwner {
  readonly peerId: PeerId
  readonly nowMs: () => number
  /** Where a peer's direct link leads to; null where there is none, or nobody can tell. */
  readonly addressOf: (peer: PeerId) => string | null
  /** To a peer whose link is no relayed one; false where there is none, or too much waits for it. */
  readonly sendDirectly: (to: PeerId, message: RelayMessage) => boolean
  /** A connection that stands: it becomes a link, or comes to nothing. */
  readonly connected: (
    role: Link["role"],
    expected: PeerId | null,
    wire: (end: LinkEnd) => Wire,
    settled: ((outcome: DialOutcome) => void) | null,
    via: Carriers
  ) => Link
  /** Soon, but not within what happens now. */
  readonly later: (run: () => void) => void
}

interface Connection {
  readonly key: string
  /** Everybody on the way, from this node to the other end. */
  readonly way: Carriers
  readonly dialled: boolean
  readonly channel: number
  end: LinkEnd | null
  /** Where the other end is, as the only one who carries this sees it. */
  seen: string | null
}

/** Synchronous; owned by its mesh. */
export class LinkRelay {
  private readonly connections = new Map<string, Connection>()
  /** What may yet be carried for each neighbour that has asked for it. */
  private readonly allowances = new Map<PeerId, TokenBucket>()
  private channels = 0

  constructor(private readonly owner: RelayOwner) {}

  /** Begins a connection to `other`. */
  dial(other: PeerId, via: Carriers, settled: (outcome: DialOutcome) => void): Link {
    return this.open([this.owner.peerId, ...via, other], true, ++this.channels, settled).link
  }

  /** What came over the direct link with `through`: for this node, or to be carried on. */
  take(through: PeerId, message: RelayMessage): void {
    const { channel, dialled, way } = message
    const at = way.indexOf(this.owner.peerId)
    // Nobody speaks for others but those whom he carries.
    if (at < 1 || way[at - 1] !== through) return
    if (at === way.length - 1) return this.deliver(message)
    const allowed = message._tag === "closed" || this.allows(through, message.frame.length)
    if (allowed && this.owner.sendDirectly(way[at + 1]!, this.witnessed(through, message))) return
    if (message._tag === "closed") return
    const detail = allowed ? "there is no way on from here" : "more than is carried for one node"
    const back = { way: way.toReversed(), dialled: !dialled, channel }
    this.owner.sendDirectly(through, { _tag: "closed", ...back, detail })
  }

  /** The direct link with a peer is down, and so is all that it carried. */
  gone(peer: PeerId): void {
    this.allowances.delete(peer)
    for (const connection of Array.from(this.connections.values())) {
      if (connection.way[1] === peer) this.close(connection, "who carries it is gone")
    }
  }

  /** The same, and where its sender is, if this node sees that and whom it is for knows this node. */
  private witnessed(through: PeerId, message: RelayMessage): RelayMessage {
    if (message._tag === "closed") return message
    const { seen: _, ...carried } = message
    const seen = message.way.length === 3 ? this.owner.addressOf(through) : null
    return seen === null ? carried : { ...carried, seen }
  }

  private allows(neighbour: PeerId, bytes: number): boolean {
    const now = this.owner.nowMs()
    let allowance = this.allowances.get(neighbour)
    if (allowance === undefined) {
      allowance = new TokenBucket(carriedBytesPerSecond, carriedBytesAtOnce, now)
      this.allowances.set(neighbour, allowance)
    }
    return allowance.take(bytes, now)
  }

  private deliver(message: RelayMessage): void {
    const { channel, dialled } = message
    const way = message.way.toReversed()
    const known = this.connections.get(keyOf(way, !dialled, channel))
    if (known !== undefined && known.way[1] !== way[1]) return
    if (message._tag === "closed") {
      if (known !== undefined) this.close(known, message.detail)
      return
    }
    // A connection begins with its dialer's first frame; any other is late, of one that is over here already.
    if (known === undefined && (!dialled || readHello(message.frame) === null)) return
    const connection = known ?? this.open(way, false, channel, null).connection
    connection.seen = this.believed(way, message.seen)
    connection.end?.receive(frameOf(message.frame))
  }

  /** Of what may be several carriers' word nothing; nor that somebody is at this machine, from one who is not. */
  private believed(way: Carriers, seen: string | undefined): string | null {
    if (seen === undefined || way.length !== 3) return null
    return isLoopback(seen) === isLoopback(this.owner.addressOf(way[1]!) ?? "") ? seen : null
  }

  private open(way: Carriers, dialled: boolean, channel: number, settled: ((outcome: DialOutcome) => void) | null) {
    const key = keyOf(way, dialled, channel)
    const connection: Connection = { key, way, dialled, channel, end: null, seen: null }
    this.connections.set(connection.key, connection)
    const wire = (end: LinkEnd): Wire => {
      connection.end = end
      return this.wire(connection, end)
    }
    const expected = dialled ? way.at(-1)! : null
    const link = this.owner.connected(dialled ? "dialer" : "acceptor", expected, wire, settled, way.slice(1, -1))
    return { connection, link }
  }

  private wire(connection: Connection, end: LinkEnd): Wire {
    const { channel, dialled, key, way } = connection
    const ends = { way, dialled, channel }
    const next = way[1]!
    const flush = (): void => {
      for (const frame of end.outbox.takeAll()) {
        const sent = this.owner.sendDirectly(next, { _tag: "carry", ...ends, frame: frame.subarray(lengthBytes) })
        if (!sent) return this.owner.later(() => this.close(connection, "who carries it is gone"))
      }
    }
    const over = (): void => {
      if (!this.connections.delete(key)) return
      this.owner.sendDirectly(next, { _tag: "closed", ...ends, detail: "closed by the other side" })
    }
    return {
      remote: `${way.at(-1)} by way of ${way.slice(1, -1).join(" and ")}`,
      ends: null,
      get seen() {
        return connection.seen
      },
      wake: flush,
      end: () => {
        if (this.connections.has(key)) flush()
        over()
      },
      destroy: over
    }
  }

  private close(connection: Connection, detail: string): void {
    if (!this.connections.delete(connection.key)) return
    connection.end?.ended("reset", detail)
  }
}

/** Of a connection, by its other end and who dialled it: they count their channels apart. */
const keyOf = (way: Carriers, dialled: boolean, channel: number): string =>
  `${way.at(-1)}/${dialled ? "to" : "from"}/${channel}`
