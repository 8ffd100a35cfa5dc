/**
 * Relayed links, for two nodes that cannot reach each other directly. A relayed link has its own handshake like any
 * other link. Only its wire differs: it wraps each frame and sends it to the next node on the route. The relaying nodes
 * keep no state for it.
 */
import { Schema } from "effect"
import { TokenBucket } from "../../../core/network/admission/TokenBucket.ts"
import type { Carriers } from "../../../core/network/RouteFinder.ts"
import { frameOf, lengthBytes } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import type { RelayMessage } from "../../../protocol/Relay.ts"
import { isLoopback } from "../sockets/Networks.ts"
import type { DialOutcome, Link, LinkEnd, Wire } from "./Link.ts"
import { isOpening } from "./SealedLink.ts"

/** Rate limit on the bytes relayed for one neighbour: the rate per second, and the burst size. */
const carriedBytesPerSecond = 8 * 1024 * 1024
const carriedBytesAtOnce = 16 * 1024 * 1024

const readHello = bodyReader(
  Schema.Tuple(Schema.Literal("handshake"), Schema.Struct({ _tag: Schema.Literal("hello") }))
)

/** What the relay needs from its mesh. */
export interface RelayOwner {
  readonly peerId: PeerId
  readonly nowMs: () => number
  /** The remote address of a peer's direct link; null if there is no such link or the transport has no addresses. */
  readonly addressOf: (peer: PeerId) => string | null
  /** Sends over a direct link. Returns false if there is none or its outbox is too full. */
  readonly sendDirectly: (to: PeerId, message: RelayMessage) => boolean
  /** Hands a new connection to the mesh, which runs the handshake. */
  readonly connected: (
    role: Link["role"],
    expected: PeerId | null,
    wire: (end: LinkEnd) => Wire,
    settled: ((outcome: DialOutcome) => void) | null,
    via: Carriers
  ) => Link
  /** Runs a function soon, outside the current call stack. */
  readonly later: (run: () => void) => void
}

interface Connection {
  readonly key: string
  /** The route: every node from this one to the other end. */
  readonly way: Carriers
  readonly dialled: boolean
  readonly channel: number
  end: LinkEnd | null
  /** The other end's address as the relay sees it. Only known when there is exactly one relay. */
  seen: string | null
}

/** Forwards frames for other nodes and manages this node's relayed connections. Synchronous; owned by a `LinkMesh`. */
export class LinkRelay {
  private readonly connections = new Map<string, Connection>()
  /** The rate limiter for each neighbour that has sent frames to relay. */
  private readonly allowances = new Map<PeerId, TokenBucket>()
  private channels = 0

  constructor(private readonly owner: RelayOwner) {}

  /** Opens a relayed connection to `other`. */
  dial(other: PeerId, via: Carriers, settled: (outcome: DialOutcome) => void): Link {
    return this.open([this.owner.peerId, ...via, other], true, ++this.channels, settled).link
  }

  /** Handles a relay message from the direct link with `through`: delivers it here or forwards it. */
  take(through: PeerId, message: RelayMessage): void {
    const { channel, dialled, way } = message
    const at = way.indexOf(this.owner.peerId)
    // The message must come from the previous node on its route.
    if (at < 1 || way[at - 1] !== through) return
    if (at === way.length - 1) return this.deliver(message)
    const allowed = message._tag === "closed" || this.allows(through, message.frame.length)
    if (allowed && this.owner.sendDirectly(way[at + 1]!, this.witnessed(through, message))) return
    if (message._tag === "closed") return
    const detail = allowed ? "no route from the relay" : "relay rate limit exceeded"
    const back = { way: [...way].reverse(), dialled: !dialled, channel }
    this.owner.sendDirectly(through, { _tag: "closed", ...back, detail })
  }

  /** Closes every connection that was relayed by a peer whose direct link has gone down. */
  gone(peer: PeerId): void {
    this.allowances.delete(peer)
    for (const connection of Array.from(this.connections.values())) {
      if (connection.way[1] === peer) this.close(connection, "lost the link to the relay")
    }
  }

  /** Adds the sender's observed address to a message, if this node is the only relay and can see that address. */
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
    const way = [...message.way].reverse()
    const known = this.connections.get(keyOf(way, !dialled, channel))
    if (known !== undefined && known.way[1] !== way[1]) return
    if (message._tag === "closed") {
      if (known !== undefined) this.close(known, message.detail)
      return
    }
    // Only the dialer's first frame opens a connection. Any other is a straggler from one that has already closed.
    if (known === undefined && !(dialled && (isOpening(message.frame) || readHello(message.frame) !== null))) return
    const connection = known ?? this.open(way, false, channel, null).connection
    connection.seen = this.believed(way, message.seen)
    connection.end?.receive(frameOf(message.frame))
  }

  /**
   * The address that a relay reported, if it can be trusted: the route must have exactly one relay, and the address
   * must be loopback exactly when the relay's own address is.
   */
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
        if (!sent) return this.owner.later(() => this.close(connection, "lost the link to the relay"))
      }
    }
    const over = (): void => {
      if (!this.connections.delete(key)) return
      this.owner.sendDirectly(next, { _tag: "closed", ...ends, detail: "closed by the other side" })
    }
    return {
      remote: `${way.at(-1)} via ${way.slice(1, -1).join(" and ")}`,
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

/** A connection's key. It includes the direction because each end numbers its own channels. */
const keyOf = (way: Carriers, dialled: boolean, channel: number): string =>
  `${way.at(-1)}/${dialled ? "to" : "from"}/${channel}`
