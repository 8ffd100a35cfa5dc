/**
 * What a node has learned from announcements: which peers exist, when each was last answered, and which other games are
 * nearby. Synchronous and independent of the transport. Every table is bounded, with a quota per source (see
 * `SourceTable`).
 */
import { Schema } from "effect"
import { type Limits, SourceTable } from "../../../core/network/admission/SourceTable.ts"
import { TokenBucket } from "../../../core/network/admission/TokenBucket.ts"
import type { Mac } from "../../../core/network/udp/AddressValidation.ts"
import {
  Announcement,
  announcementBytesMax,
  type OtherProtocol,
  protocolVersion,
  Prove,
  Seek
} from "../../../protocol/Discovery.ts"
import { Count, Name } from "../../../protocol/Ids.ts"
import { jsonReader } from "../../../protocol/Reading.ts"
import { membersMax } from "../../../protocol/Reign.ts"
import type { OtherGame, Place } from "../../../services/Discovery.ts"
import { isLoopback } from "../sockets/Networks.ts"
import { AddressProofs, type Source } from "./AddressProofs.ts"

/**
 * Limits for nodes of this cluster. They may all run on one machine, but beyond the first few they must prove their
 * address.
 */
export const peerLimits: Limits = {
  proven: { all: 256, each: membersMax },
  unproven: { all: 64, each: 8 },
  keptMs: 10_000
}
/** Limits for nodes of other clusters and games. */
export const otherLimits: Limits = {
  proven: { all: 256, each: membersMax },
  unproven: { all: 64, each: 16 },
  keptMs: 10_000
}
/** The maximum number of other games listed. */
export const otherGamesMax = 64
/** The minimum interval between answers to one node, in milliseconds. */
export const answerEveryMs = 100
/** Rate limit (and burst size) for passing one node's announcements to subscribers. */
const announcementsPerSecond = 50

const announcedMax = 256

const toUtf8 = new TextEncoder()

/** Decodes a datagram. Returns null if it is invalid. */
export const decode = jsonReader(Schema.Union(Announcement, Seek, Prove), announcementBytesMax)

export const encode = (call: Announcement | Seek | Prove): Uint8Array => toUtf8.encode(JSON.stringify(call))

/** The fields that announcements have in every protocol version. */
const decodeAnyVersion = jsonReader(
  Schema.Struct({
    hostless: Count,
    kind: Schema.Literal("announce", "answer"),
    cluster: Name,
    game: Name,
    name: Name,
    address: Schema.String.pipe(Schema.maxLength(45))
  }),
  announcementBytesMax
)

const portMax = 65_535

/** The longest possible IPv4 address. */
const addressLongest = "255.255.255.255"

/** A node of this cluster at one address. */
interface Known {
  /** Null once the node has said goodbye. */
  announcement: Announcement | null
  answeredAtNanos: bigint | null
  readonly told: TokenBucket
}

/** How to respond to a datagram. */
export interface Heard {
  /** The announcement to pass to subscribers, if any. */
  readonly announcement: Announcement | null
  /** Whether to answer with this node's own announcement. */
  readonly answer: boolean
  /** The cookie that the answer must echo. */
  readonly proof?: string
  /** A challenge to send instead of an answer. */
  readonly question?: Prove | null
  /** Set if the sender would be a peer, but for its protocol version. */
  readonly otherProtocol?: OtherProtocol
}

const nothing: Heard = { announcement: null, answer: false }

export class DiscoveryTable {
  rejected = 0
  private readonly peers = new SourceTable<Known>(peerLimits)
  private readonly others = new SourceTable<{ other: Announcement | null }>(otherLimits)
  private readonly proofs: AddressProofs
  /** The addresses, with ports, that this node has announced. */
  private readonly announced = new Set<string>()

  constructor(
    private readonly me: Omit<Announcement, "hostless" | "kind" | "address" | "port" | "proof">,
    /** One of this node's current addresses; loopback only if it has no other. */
    private readonly address: () => string,
    private readonly nowNanos: () => bigint,
    mac: Mac
  ) {
    this.proofs = new AddressProofs(mac)
  }

  own(kind: Announcement["kind"], place: Place, proof?: string): Announcement {
    if (this.announced.size >= announcedMax) this.announced.clear()
    this.announced.add(`${place.address} ${place.port}`)
    const announcement = {
      hostless: protocolVersion,
      ...this.me,
      kind,
      address: place.address,
      port: place.port
    } as const
    return proof === undefined ? announcement : { ...announcement, proof }
  }

  /**
   * Handles a datagram. `from` is its source address, or null to trust the address in the announcement. `place`
   * identifies where a reply would go, for example the address and port.
   */
  receive(datagram: Uint8Array, from: string | null, place: string): Heard {
    const call = decode(datagram)
    if (call === null) {
      this.rejected += 1
      return this.hearOtherProtocol(datagram, from)
    }
    const source = { address: from ?? place, place }
    if (call.kind === "prove") {
      return this.proofs.mayReply(source, this.nowMs()) ? { ...nothing, answer: true, proof: call.cookie } : nothing
    }
    if (call.kind === "seek") return { announcement: null, answer: this.hearSeeker(call, datagram, source) }
    const { proof, ...said } = call
    const announcement = from === null ? said : { ...said, address: from }
    // A node on loopback and a node on a real network cannot reach each other.
    if (this.isEcho(announcement) || isLoopback(announcement.address) !== isLoopback(this.address())) {
      return nothing
    }
    const isProven = this.proofs.check(source, proof, this.nowMs())
    const isOther = announcement.cluster !== this.me.cluster || announcement.game !== this.me.game
    const heard = isOther ? this.hearOther(announcement, isProven) : this.hearPeer(announcement, isProven)
    return heard ?? { ...nothing, question: this.proofs.question(source, this.nowMs()) }
  }

  /** The latest announcement of each live node of this cluster. */
  newest(): ReadonlyArray<Announcement> {
    return this.peers.values(this.nowMs()).flatMap(({ announcement }) => announcement ?? [])
  }

  otherGames(): ReadonlyArray<OtherGame> {
    const games = new Map<string, Set<string>>()
    for (const { other } of this.others.values(this.nowMs())) {
      if (other === null) continue
      const key = JSON.stringify([other.cluster, other.game])
      const nodes = games.get(key) ?? new Set()
      if (games.size < otherGamesMax) games.set(key, nodes)
      nodes.add(other.peerId)
    }
    return Array.from(games, ([key, nodes]) => {
      const [cluster, game] = JSON.parse(key) as [string, string]
      return { cluster, game, nodes: nodes.size }
    })
  }

  private hearOtherProtocol(datagram: Uint8Array, from: string | null): Heard {
    const other = decodeAnyVersion(datagram)
    if (other === null || other.hostless === protocolVersion) return nothing
    const address = from ?? other.address
    const wouldBePeer = other.cluster === this.me.cluster && other.game === this.me.game
      && isLoopback(address) === isLoopback(this.address())
    return wouldBePeer
      ? { ...nothing, otherProtocol: { address, name: other.name, protocol: other.hostless } }
      : nothing
  }

  /** Whether it has this node's id and cannot come from a twin in this cluster. */
  private isEcho({ address, cluster, game, peerId, port }: Announcement): boolean {
    return peerId === this.me.peerId
      && (cluster !== this.me.cluster || game !== this.me.game || this.announced.has(`${address} ${port}`))
  }

  private nowMs(): number {
    return Number(this.nowNanos()) / 1e6
  }

  /**
   * Whether to answer a thin client's search. The answer must be no longer than the request, which prevents
   * amplification attacks.
   */
  private hearSeeker({ cluster }: Seek, { length }: Uint8Array, source: Source): boolean {
    if (cluster !== this.me.cluster || this.me.clientPort === null) return false
    if (length < encode(this.own("answer", { address: addressLongest, port: portMax })).length) return false
    return this.proofs.mayReply(source, this.nowMs())
  }

  /** Returns null if the sender must first prove its address. */
  private hearPeer(announcement: Announcement, isProven: boolean): Heard | null {
    const { address, kind, peerId, port } = announcement
    const name = `${peerId} ${port}`
    const nowMs = this.nowMs()
    if (kind === "bye") {
      // Keep the table entry, so that leaving and rejoining does not reset the rate limits.
      const known = this.peers.get(address, name)
      if (known === undefined || known.announcement === null) return nothing
      known.announcement = null
      return { announcement, answer: false }
    }
    const known = this.peers.hear(address, name, isProven, nowMs, () => ({
      announcement,
      answeredAtNanos: null,
      told: new TokenBucket(announcementsPerSecond, announcementsPerSecond, nowMs)
    }))
    if (known === null) return null
    known.announcement = announcement
    const now = this.nowNanos()
    const answer = kind === "announce" &&
      (known.answeredAtNanos === null || now - known.answeredAtNanos >= BigInt(answerEveryMs) * 1_000_000n)
    if (answer) known.answeredAtNanos = now
    return { announcement: known.told.take(1, nowMs) ? announcement : null, answer }
  }

  private hearOther(other: Announcement, isProven: boolean): Heard | null {
    const { address, kind, peerId, port } = other
    // One node may be in several clusters.
    const name = JSON.stringify([other.cluster, other.game, peerId, port])
    if (kind === "bye") {
      const known = this.others.get(address, name)
      if (known !== undefined) known.other = null
      return nothing
    }
    const known = this.others.hear(address, name, isProven, this.nowMs(), () => ({ other }))
    if (known === null) return null
    known.other = other
    return nothing
  }
}
