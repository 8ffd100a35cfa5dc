/** A node's links and pending connections, with their quotas. It applies `LinkRules` to each handshake. */
import { Iterable } from "effect"
import { type Source, sourceOf } from "../../../core/network/admission/Source.ts"
import { WaitingRoom } from "../../../core/network/admission/WaitingRoom.ts"
import type { Carriers } from "../../../core/network/RouteFinder.ts"
import type { Introduction } from "../../../protocol/Handshake.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { Peer } from "../../../services/PeerLinks.ts"
import type { Link, Wire } from "./Link.ts"
import { handshakeTimeoutMs, type Refusal, type Stage } from "./LinkProtocol.ts"
import * as LinkRules from "./LinkRules.ts"

/** How long a peer must wait to reconnect after this node has dropped it, in milliseconds. */
const putOffMs = 1_000
/** The maximum number of connections awaiting a handshake, per address and in total. A new one evicts the oldest. */
const pendingEach = 16
const pendingMax = 128

/**
 * The quota that a pending connection counts against. Outgoing and relayed connections have their own quotas, so that
 * incoming connections cannot crowd them out.
 */
const sourceOfLink = ({ role, via: [carrier], wire }: Link): Source =>
  role === "dialer"
    ? { name: "dialled", isHere: true }
    : carrier === undefined
    ? sourceOf(wire.ends?.there ?? wire.announced ?? "")
    : { name: carrier, isHere: true }

export class LinkTable {
  readonly links = new Map<PeerId, Link>()
  readonly pending = new Set<Link>()
  /** Peers whose link needs replacing. They are dialled as if they had no link. */
  readonly stale = new Set<PeerId>()
  private readonly waiting = new WaitingRoom<Link>({ each: pendingEach, strangers: pendingMax, here: pendingMax })
  private readonly putOff = new Map<PeerId, bigint>()
  /** Handshakes for which a competing connection has already been refused. */
  private readonly favoured = new WeakSet<Link>()

  constructor(
    private readonly me: PeerId,
    private readonly perAddressMax: number,
    private readonly nowNanos: () => bigint
  ) {}

  readonly wires = (): ReadonlyArray<{ readonly peer: Peer; readonly wire: Wire }> =>
    Array.from(this.links.values(), ({ peer, wire }) => ({ peer: peer!, wire }))

  /** Whether the peer needs no dial: it has a direct link that is not due for replacement. */
  linked(peerId: PeerId): boolean {
    return this.links.get(peerId)?.via.length === 0 && !this.stale.has(peerId)
  }

  /** Whether the peer has any link, direct or relayed. */
  reaches(peerId: PeerId): boolean {
    return this.links.has(peerId)
  }

  readonly allowanceMs = (peerId: PeerId): number => this.links.get(peerId)?.allowanceMs ?? 0

  /** The time allowed for a handshake. Its route is not measured yet, so each hop is taken to be as slow as any link. */
  handshakeMs(via: Carriers = []): number {
    const hopMs = Iterable.reduce(this.links.values(), 0, (ms, link) => Math.max(ms, link.allowanceMs))
    return handshakeTimeoutMs + 2 * (via.length + 1) * hopMs
  }

  renewing(peerId: PeerId): boolean {
    return this.stale.has(peerId)
  }

  /**
   * Whether the peer has a handshake in progress. Anyone can claim a peer's id, so `from` restricts the check to
   * connections from that address. A connection whose address is known counts before the peer has introduced itself.
   */
  beingDialledBy(peerId: PeerId, from?: string): boolean {
    return Iterable.some(
      this.pending,
      ({ handshake, wire }) =>
        (from !== undefined && wire.announced === from) ||
        (handshake.other?.peerId === peerId && (from === undefined || wire.ends === null || wire.ends.there === from))
    )
  }

  /** How long to wait before dialling the peer, in milliseconds; 0 if it may be dialled now. */
  putOffMs(peerId: PeerId): number {
    const until = this.putOff.get(peerId)
    return until === undefined ? 0 : Math.max(0, Math.ceil(Number(until - this.nowNanos()) / 1e6))
  }

  /** Returns the reason to refuse a connection, or null. */
  judge(link: Link, other: Introduction, stage: Stage): Refusal | null {
    const known = this.links.get(other.peerId)
    const existing = known === undefined || this.yields(known, link, other.peerId) ? undefined : known
    const rivals = this.rivals(link, other.peerId)
    const refusal = LinkRules.judge({
      me: this.me,
      role: link.role,
      stage,
      other,
      existing: existing?.handshake.other ?? null,
      existingIsNewer: existing !== undefined && existing.upSerial > link.serial,
      existingIsShorter: existing !== undefined && existing.via.length < link.via.length,
      links: this.links.size,
      isCrowded: this.isCrowded(link),
      putOff: link.via.length === 0 && this.putOffMs(other.peerId) > 0,
      dialling: rivals.some(({ role }) => role === "dialer"),
      dialled: rivals.some(({ role }) => role === "acceptor")
    })
    if (refusal?.reason === "direction") { for (const rival of rivals) this.favoured.add(rival) }
    return refusal
  }

  /**
   * Whether the link's source address (for a relayed link, the relay's) has used up its quota of links. This machine
   * has no quota.
   */
  private isCrowded(link: Link): boolean {
    const source = this.cameFrom(link)
    if (source === null || source.isHere) return false
    return Iterable.size(Iterable.filter(this.links.values(), (one) => this.cameFrom(one)?.name === source.name))
      >= this.perAddressMax
  }

  /** The link's source, or null if the transport has no addresses, as with a broker. */
  private cameFrom({ via: [carrier], wire }: Link): Source | null {
    const { ends } = carrier === undefined ? wire : this.links.get(carrier)?.wire ?? wire
    return ends === null ? null : sourceOf(ends.there)
  }

  /**
   * Whether an existing link gives way to a new one regardless of `LinkRules`. It does so for a link with fewer relays,
   * for a direct dial when it is due for replacement, and for a relayed dial, which is only made when the existing link
   * has stopped working.
   */
  private yields(known: Link, link: Link, peerId: PeerId): boolean {
    if (link.via.length < known.via.length) return true
    if (link.role === "acceptor") return false
    return link.via.length === 0 ? this.stale.has(peerId) : known.upSerial < link.serial
  }

  /**
   * The other handshakes with a peer that may take precedence over `link`. Each does so only once. One that is still
   * pending when the loser dials again is probably stuck, and would keep the nodes apart until it timed out.
   */
  private rivals(link: Link, peerId: PeerId): ReadonlyArray<Link> {
    return Array.from(this.pending).filter((one) =>
      one !== link && !this.favoured.has(one)
      && (one.role === "dialer" ? one.expected : one.handshake.other?.peerId) === peerId
    )
  }

  /** Returns the connection that must make room for the new one, if any. */
  addPending(link: Link): Link | null {
    this.pending.add(link)
    return this.waiting.enter(link, sourceOfLink(link))
  }

  noLongerPending(link: Link): void {
    this.pending.delete(link)
    this.waiting.leave(link, sourceOfLink(link))
  }

  /** Makes a peer that was dropped wait before it reconnects. */
  hold(peerId: PeerId): void {
    const now = this.nowNanos()
    for (const [id, until] of this.putOff) if (until <= now) this.putOff.delete(id)
    this.putOff.set(peerId, now + BigInt(putOffMs) * 1_000_000n)
  }
}
