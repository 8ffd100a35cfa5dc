/**
 * What announcements make known, the same over every transport: who is there, who was told about this node, what else is
 * played around here. Synchronous; all tables are bounded, and nobody fills them for others (see SourceTable).
 */
import { Schema } from "effect"
import { type Limits, SourceTable } from "../../core/admission/SourceTable.ts"
import { TokenBucket } from "../../core/admission/TokenBucket.ts"
import type { Mac } from "../../core/udp/AddressValidation.ts"
import { Announcement, announcementBytesMax, protocolVersion, Prove, Seek } from "../../protocol/Discovery.ts"
import { jsonReader } from "../../protocol/Reading.ts"
import { membersMax } from "../../protocol/Reign.ts"
import type { OtherGame, Place } from "../../services/Discovery.ts"
import { isLoopback } from "../sockets/Networks.ts"
import { AddressProofs, type Source } from "./AddressProofs.ts"

/** Nodes of this cluster. All of them may run on one machine; those beyond the first few are asked for a proof. */
export const peerLimits: Limits = {
  proven: { all: 256, each: membersMax },
  unproven: { all: 64, each: 8 },
  keptMs: 10_000
}
/** Nodes of other clusters and games. */
export const otherLimits: Limits = {
  proven: { all: 256, each: membersMax },
  unproven: { all: 64, each: 16 },
  keptMs: 10_000
}
/** The most other games that are listed. */
export const otherGamesMax = 64
/** A node is answered at most this often, in milliseconds. */
export const answerEveryMs = 100
/** So often in a second, and at once, it is told that one and the same node was heard. */
export const toldPerSecond = 50

const toUtf8 = new TextEncoder()

/** What a datagram says, or null. */
export const decode = jsonReader(Schema.Union(Announcement, Seek, Prove), announcementBytesMax)

export const encode = (call: Announcement | Seek | Prove): Uint8Array => toUtf8.encode(JSON.stringify(call))

const portMax = 65_535

/** As long as any. */
const addressLongest = "255.255.255.255"

/** A node of this cluster, at one place. */
interface Known {
  /** Null: it has said goodbye. */
  announcement: Announcement | null
  answeredAtNanos: bigint | null
  readonly told: TokenBucket
}

/** What to do about a datagram. */
export interface Heard {
  /** To be told to subscribers, or null. */
  readonly announcement: Announcement | null
  /** Whether to answer with this node's own announcement. */
  readonly answer: boolean
  /** The cookie that the answer has to bring. */
  readonly proof?: string
  /** To be asked instead. */
  readonly question?: Prove | null
}

const nothing: Heard = { announcement: null, answer: false }

export class DiscoveryTable {
  rejected = 0
  private readonly peers = new SourceTable<Known>(peerLimits)
  private readonly others = new SourceTable<{ other: Announcement | null }>(otherLimits)
  private readonly proofs: AddressProofs

  constructor(
    private readonly me: Omit<Announcement, "hostless" | "kind" | "address" | "port" | "proof">,
    /** One of this node's addresses now: of loopback only where it has no other. */
    private readonly address: () => string,
    private readonly nowNanos: () => bigint,
    mac: Mac
  ) {
    this.proofs = new AddressProofs(mac)
  }

  own(kind: Announcement["kind"], place: Place, proof?: string): Announcement {
    const mine = { hostless: protocolVersion, ...this.me, kind, address: place.address, port: place.port } as const
    return proof === undefined ? mine : { ...mine, proof }
  }

  /**
   * `from`: the address that it came from, by which its sender can be reached; null: as the sender says. `place`: the same,
   * with a port, or whatever else an answer goes to.
   */
  receive(datagram: Uint8Array, from: string | null, place: string): Heard {
    const call = decode(datagram)
    if (call === null) {
      this.rejected += 1
      return nothing
    }
    const source = { address: from ?? place, place }
    if (call.kind === "prove") {
      return this.proofs.mayTell(source, this.nowMs()) ? { ...nothing, answer: true, proof: call.cookie } : nothing
    }
    if (call.kind === "seek") return { announcement: null, answer: this.hearSeeker(call, datagram, source) }
    const { proof, ...said } = call
    const announcement = from === null ? said : { ...said, address: from }
    // Loopback reaches only loopback, so nodes on either side of that line cannot be in one game.
    if (call.peerId === this.me.peerId || isLoopback(announcement.address) !== isLoopback(this.address())) {
      return nothing
    }
    const isProven = this.proofs.check(source, proof, this.nowMs())
    const isOther = announcement.cluster !== this.me.cluster || announcement.game !== this.me.game
    const heard = isOther ? this.hearOther(announcement, isProven) : this.hearPeer(announcement, isProven)
    return heard ?? { ...nothing, question: this.proofs.question(source, this.nowMs()) }
  }

  /** The newest announcement of each node of this cluster that is there. */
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

  private nowMs(): number {
    return Number(this.nowNanos()) / 1e6
  }

  /** Whether to answer: nothing longer than the question, so that it is of no use to who forges the sender. */
  private hearSeeker({ cluster }: Seek, { length }: Uint8Array, source: Source): boolean {
    if (cluster !== this.me.cluster || this.me.clientPort === null) return false
    if (length < encode(this.own("answer", { address: addressLongest, port: portMax })).length) return false
    return this.proofs.mayTell(source, this.nowMs())
  }

  /** Null: its address has to prove itself. */
  private hearPeer(announcement: Announcement, isProven: boolean): Heard | null {
    const { address, kind, peerId, port } = announcement
    const name = `${peerId} ${port}`
    const nowMs = this.nowMs()
    if (kind === "bye") {
      // Its place in the table stays taken, so that there is nothing to be had by coming and going.
      const known = this.peers.get(address, name)
      if (known === undefined || known.announcement === null) return nothing
      known.announcement = null
      return { announcement, answer: false }
    }
    const known = this.peers.hear(address, name, isProven, nowMs, () => ({
      announcement,
      answeredAtNanos: null,
      told: new TokenBucket(toldPerSecond, toldPerSecond, nowMs)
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
