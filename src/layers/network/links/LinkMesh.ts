/**
 * Takes a node's links through their lives, for all transports. It implements all of `PeerLinks` except moving bytes.
 * `LinkTable` decides which connection becomes the link to a peer.
 */
import { Cause, Effect } from "effect"
import { allowanceAfter } from "../../../core/election/health/Path.ts"
import type { Carriers } from "../../../core/network/RouteFinder.ts"
import type { Unanswered } from "../../../protocol/Discovery.ts"
import type { Format } from "../../../protocol/Frame.ts"
import type { HandshakeMessage, Introduction } from "../../../protocol/Handshake.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { encodeMessage } from "../../../protocol/LinkBody.ts"
import type { RoutesStatus } from "../../../protocol/Routes.ts"
import { usual } from "../../../services/clients/AddressLimits.ts"
import type { OtherProtocols, Place } from "../../../services/Discovery.ts"
import type { Offered, Queues } from "../../../services/MessageQueues.ts"
import { Supervisor } from "../../../services/node/Supervisor.ts"
import type { Tap } from "../../../services/node/Tracing.ts"
import type { DownReason, LinkChange, Links } from "../../../services/PeerLinks.ts"
import { Subscribers } from "../queues/Subscribers.ts"
import * as Networks from "../sockets/Networks.ts"
import { type DialOutcome, Link, type LinkEnd, type LinkOwner, type Wire } from "./Link.ts"
import { type Incoming, otherProtocolOf, type Refusal, type Role, type Stage } from "./LinkProtocol.ts"
import { LinkRelay } from "./LinkRelay.ts"
import * as LinkRules from "./LinkRules.ts"
import { LinkSender } from "./LinkSender.ts"
import { LinkTable } from "./LinkTable.ts"
import type { OverlayService } from "./Overlay.ts"
import type * as OwnIntroduction from "./OwnIntroduction.ts"
import * as Privacy from "./Privacy.ts"
import * as ProvenPlace from "./ProvenPlace.ts"
import { SealedHeartbeats } from "./SealedHeartbeats.ts"
import * as TwinCheck from "./TwinCheck.ts"

const warningsMax = 256

/** Logs refused links: as a warning, once, if the user may need to act on it, and otherwise at debug level. */
class RefusalLog {
  private readonly warned = new Set<string>()

  constructor(private readonly otherProtocols: OtherProtocols | undefined) {}

  /** `ours` is true if this node refused. */
  add({ role, wire }: Link, refusal: Refusal, ours: boolean): Effect.Effect<void> {
    const protocol = otherProtocolOf(refusal, ours)
    if (protocol !== null) {
      return this.otherProtocols?.add({ address: wire.ends?.there ?? wire.remote, name: null, protocol }) ?? Effect.void
    }
    const note = { remote: wire.remote, reason: refusal.reason, detail: refusal.detail, by: ours ? "us" : "them" }
    const key = `${refusal.reason} ${refusal.detail}`
    if (!LinkRules.isActionable(refusal, role, ours) || this.warned.has(key) || this.warned.size >= warningsMax) {
      return Effect.logDebug("link refused", note)
    }
    this.warned.add(key)
    return Effect.logWarning("link refused", note)
  }
}

/** Asks for links to be dialled again. The old link stays up until the new one replaces it. */
class Renewals {
  private readonly subscribers: Subscribers<PeerId>

  constructor(private readonly table: LinkTable, bufferedMax: number) {
    this.subscribers = new Subscribers("renewed links", bufferedMax, "sliding")
  }

  watch(observer: (peerId: PeerId) => Effect.Effect<unknown>) {
    return this.subscribers.watch(() => [], observer)
  }

  /** Renews a relayed link, or a direct one that this node dialled and that is not repairing itself. */
  renew(peerId: PeerId): void {
    const link = this.table.links.get(peerId)
    if (link === undefined) return
    if (link.via.length > 0) this.subscribers.publish(peerId)
    else if (link.role === "dialer" && link.wire.isHealing?.() !== true) this.makeStale(peerId)
  }

  /** Renews every link that uses a local address that has gone, which only this node can know. */
  moved(isOwn: (address: string) => boolean): void {
    for (const [peerId, { wire: { ends } }] of this.table.links) {
      if (ends !== null && !isOwn(ends.here)) this.makeStale(peerId)
    }
  }

  private makeStale(peerId: PeerId): void {
    if (this.table.stale.has(peerId)) return
    this.table.stale.add(peerId)
    this.subscribers.publish(peerId)
  }
}

/** How long a link that is repairing itself is left to do so, before a relayed one is tried. */
const healingMs = 5_000
/** How long a replaced connection stays open, in milliseconds. */
const renewedMs = 1_000
/** The maximum number of changes buffered for a subscriber. One that falls further behind fails. */
const changesMax = 16_384

export interface MeshOptions {
  readonly place: Place
  readonly format: Format
  /** Returns a unique 128-bit value in hex. */
  readonly nonce: () => string
  /**
   * The maximum number of linked nodes per IP address.
   * @default usual.links
   */
  readonly perAddressMax?: number | undefined
  readonly tap?: Tap | null
  readonly overlay?: OverlayService | null
  /** Set if links are encrypted. */
  readonly privacy?: Privacy.Privacy | undefined
  readonly otherProtocols?: OtherProtocols
}

/** Runs an effect in a fiber of the mesh's scope. */
type Fork = (effect: Effect.Effect<void>) => void

export class LinkMesh implements LinkOwner {
  readonly table: LinkTable
  private readonly links: Map<PeerId, Link>
  private readonly sender: LinkSender
  private readonly subscribers = new Subscribers<LinkChange>("links", changesMax, "dying")
  private readonly renewals: Renewals
  private readonly refusals: RefusalLog
  /** Used only in a private cluster. */
  readonly heartbeats: SealedHeartbeats
  private readonly relay: LinkRelay
  private serial = 0
  private closed = false
  private readonly counters = { framesIn: 0, framesOut: 0, framesRejected: 0 }

  constructor(
    private readonly options: MeshOptions,
    private readonly me: OwnIntroduction.OwnIntroduction,
    private readonly queues: Queues,
    private readonly nowNanos: () => bigint,
    private readonly fork: Fork,
    attach: LinkMesh["begin"]
  ) {
    this.table = new LinkTable(me.peerId, options.perAddressMax ?? usual.links, nowNanos)
    this.links = this.table.links
    this.sender = new LinkSender(this.links, options, fork)
    this.renewals = new Renewals(this.table, changesMax)
    this.heartbeats = new SealedHeartbeats(this.links, this.table.pending)
    this.refusals = new RefusalLog(options.otherProtocols)
    this.relay = new LinkRelay({
      peerId: me.peerId,
      nowMs: () => Number(nowNanos()) / 1e6,
      addressOf: (peer) => this.links.get(peer)?.wire.ends?.there ?? null,
      sendDirectly: (to, message) => this.sender.relay(to, message),
      connected: attach,
      later: (run) => fork(Effect.sync(run))
    })
  }

  // ------------------------------------------------------------------------------------- for diallers, from the table

  linked(peerId: PeerId): boolean {
    return this.table.linked(peerId)
  }

  reaches(peerId: PeerId): boolean {
    return this.table.reaches(peerId)
  }

  /** Whether an earlier process had this node's id. */
  get hasRunBefore(): boolean {
    return this.me.incarnation > 1
  }

  renewing(peerId: PeerId): boolean {
    return this.table.renewing(peerId)
  }

  beingDialledBy(peerId: PeerId, from?: string): boolean {
    return this.table.beingDialledBy(peerId, from)
  }

  putOffMs(peerId: PeerId): number {
    return this.table.putOffMs(peerId)
  }

  // ------------------------------------------------------------------------------------------------ for transports

  /**
   * Takes ownership of an open connection and starts its handshake. `settled` is called once with the result. The
   * caller must call `expire` after `table.handshakeMs`; `ManagedMesh.attach` does so.
   */
  begin(
    role: Role,
    expected: PeerId | null,
    wire: (end: LinkEnd) => Wire,
    settled: ((outcome: DialOutcome) => void) | null,
    via: Carriers = []
  ): Link {
    const [address] = Networks.addressesOf(this.options.place.address)
    const { nonce, overlay } = this.options
    const me = { ...this.me, ...overlay?.introduce(), address, nonce: nonce() }
    const noise = this.options.privacy?.handshake(role)
    const link = new Link(this, role, expected, this.queues.outbox(), ++this.serial, me, settled, via, noise)
    link.beganAtNanos = this.nowNanos()
    link.wire = wire(link)
    if (this.closed || this.options.privacy?.mayLink === false) {
      this.drop(link, this.closed ? "this node is leaving" : "this node has not registered its key yet", "destroy")
      return link
    }
    const oldest = this.table.addPending(link)
    if (oldest !== null) {
      this.counters.framesRejected += 1
      this.drop(oldest, "too many connections without a handshake", "destroy")
    }
    if (role === "dialer") link.proceed()
    return link
  }

  expire(link: Link): void {
    if (link.phase !== "pending") return
    if (link.via.length === 0) this.counters.framesRejected += 1
    this.drop(link, "handshake timed out", "destroy")
  }

  /** Closes a connection that is still in its handshake. */
  abort(link: Link): void {
    if (link.phase === "pending") this.drop(link, "dial cancelled", "destroy")
  }

  // --------------------------------------------------------------------------------------------------- for dialers

  /** Set by the dialer. */
  unanswered: () => ReadonlyArray<Unanswered> = () => []
  listed: NonNullable<Links["listed"]> = () => []

  /** Set by a transport that chooses among routes. */
  routes: () => RoutesStatus | null = () => null

  get peerId(): PeerId {
    return this.me.peerId
  }

  get place(): Place {
    return this.options.place
  }

  readonly watchRenewals = (observer: (peerId: PeerId) => Effect.Effect<unknown>) => this.renewals.watch(observer)

  /** Call when this machine's addresses change. */
  moved(isOwn: (address: string) => boolean): void {
    this.renewals.moved(isOwn)
  }

  // ------------------------------------------------------------------------------------------------ the link's owner

  judgeKey(link: Link): Refusal | null {
    return this.options.privacy?.judgeKey(link) ?? null
  }

  judge(link: Link, other: Introduction, stage: Stage): Refusal | null {
    const barred = this.options.privacy?.judge(link, other) ?? null
    if (barred !== null) return barred
    if (other.peerId === this.me.peerId) return TwinCheck.ofSelf(this.twinOwner, link.handshake.me, other, stage)
    const linked = this.links.get(other.peerId)
    const verdict = linked && TwinCheck.ofPeer(this.twinOwner, linked, link, other, stage)
    if (verdict !== undefined) return verdict
    return this.options.overlay?.judge(other) ?? this.table.judge(link, other, stage)
  }

  private readonly twinOwner: TwinCheck.TwinOwner = {
    nowMs: () => Number(this.nowNanos()) / 1e6,
    expel: (link, refusal) => this.refused(link, refusal, true),
    stop: (other) => this.fork(Effect.suspend(() => this.stopAsTwin(other)))
  }

  /** Leaves without a goodbye or a handover, which peers would attribute to the twin that keeps running. */
  private stopAsTwin(other: string): Effect.Effect<void> {
    if (this.closed) return Effect.void
    this.closed = true
    for (const link of Array.from(this.table.pending)) this.drop(link, "duplicate id", "destroy")
    for (const link of Array.from(this.links.values())) this.end(link, "closed", "duplicate id")
    const isRunner = this.me.gameVersion === 0
    const cause = Cause.fail((isRunner ? TwinCheck.sharedAddress : TwinCheck.errorOf)(this.me.peerId, other))
    return Effect.flatMap(Supervisor, ({ ended }) => ended(TwinCheck.twinCheck, cause))
  }

  answered(link: Link, ping: number): void {
    link.newcomers.answered(ping, ++this.serial)
  }

  /** Set by the node's supervision. */
  slow: LinkOwner["slow"] = () => {}

  encode(message: HandshakeMessage): Uint8Array {
    return encodeMessage("handshake", message, this.options.format)
  }

  sent(link: Link, offered: Offered): boolean {
    if (offered === "accepted") {
      this.counters.framesOut += 1
      return true
    }
    if (offered === "overflow") this.end(link, "slow", "outbox full")
    return false
  }

  up(link: Link, other: Introduction, say: HandshakeMessage | null): void {
    const peer = { ...ProvenPlace.peerOf(other, link, this.me.page), ...link.session && { key: Privacy.keyOf(link) } }
    const { name, peerId } = peer
    const before = this.links.get(peerId)
    if (before !== undefined) this.giveWay(before, link, other)
    this.table.noLongerPending(link)
    link.allowanceMs = allowanceAfter(Number(this.nowNanos() - link.beganAtNanos) / 1e6)
    link.confirm(peer, ++this.serial)
    this.links.set(peerId, link)
    if (say !== null) link.say(say)
    this.fork(Effect.logDebug("link up", { peerId, name, remote: link.wire.remote, role: link.role }))
    this.subscribers.publish({ _tag: "up", peer })
    link.settle({ _tag: "up", peerId })
  }

  /**
   * Ends a link that is being replaced. A dialer keeps the old connection open briefly, so that the peer sees the new
   * `confirm` before it sees the close.
   */
  private giveWay(before: Link, link: Link, other: Introduction): void {
    const renewed = before.peer!.incarnation === other.incarnation
    if (link.session !== null) this.heartbeats.replaced(before, link)
    const dialled = renewed && link.role === "dialer"
    this.end(before, renewed ? "renewed" : "replaced", "reconnected", dialled ? "later" : "end")
  }

  refused(link: Link, refusal: Refusal, ours: boolean): void {
    if (ours) {
      if (LinkRules.isForeign(refusal)) this.counters.framesRejected += 1
      link.say({ _tag: "refused", reason: refusal.reason, detail: refusal.detail.slice(0, 256) })
    } else this.options.privacy?.refusedBy(link, refusal)
    this.fork(this.refusals.add(link, refusal, ours))
    if (LinkRules.isForeign(refusal) || LinkRules.isActionable(refusal, link.role, ours)) link.wire.refused?.(refusal)
    const isTwin = refusal.reason === "twin" && !ours && link.handshake.other !== null && this.me.incarnation > 0
    if (isTwin) this.twinOwner.stop(refusal.detail)
    if (link.phase === "up") return this.end(link, "closed", `refused: ${refusal.reason}`)
    link.settle({ _tag: "refused", peerId: link.handshake.other?.peerId ?? null, refusal })
    this.drop(link, refusal.detail, "end")
  }

  message(link: Link, incoming: Incoming, bytes: number): void {
    this.counters.framesIn += 1
    const from = link.peer!.peerId
    if (incoming.conversation !== "beat") {
      this.options.tap?.(false, from, ++link.numbers.received, incoming.conversation, incoming.message)
    }
    if (incoming.conversation === "relay") {
      return link.via.length === 0
        ? this.relay.take(from, incoming.message)
        : this.invalid(link, "nested relay message")
    }
    const offered = this.options.overlay?.offer(from, incoming, bytes)
      ?? this.queues.offer(incoming.conversation, { from, message: incoming.message }, bytes)
    if (offered === "overflow") this.end(link, "abandoned", `the ${incoming.conversation} queue overflowed`)
  }

  received(): void {
    this.queues.deliver()
    this.options.overlay?.deliver()
  }

  invalid(link: Link, detail: string): void {
    if (link.phase === "pending") return this.refused(link, { reason: "invalid", detail }, true)
    this.counters.framesRejected += 1
    this.fork(Effect.logDebug("invalid message", { peerId: link.peer?.peerId, remote: link.wire.remote, detail }))
    if (link.gauge.count(this.nowNanos())) this.end(link, "invalid", detail)
  }

  broken(link: Link, detail: string): void {
    this.counters.framesRejected += 1
    if (link.phase === "up") return this.end(link, "invalid", detail)
    this.fork(Effect.logDebug("connection does not speak the hostless protocol", { remote: link.wire.remote, detail }))
    this.drop(link, detail, "destroy")
  }

  over(link: Link, reason: DownReason, detail: string): void {
    if (link.phase === "up") return this.end(link, reason, detail, "destroy")
    // A relayed connection ends whenever its route does, so that is not counted as a rejection.
    if (link.role === "acceptor" && link.via.length === 0) this.counters.framesRejected += 1
    this.drop(link, detail, "destroy")
  }

  // ---------------------------------------------------------------------------------------------------- the service

  readonly service = (): Links => ({
    place: this.options.place,
    isReadable: this.options.format === "json",
    admission: this.options.privacy?.admission(this.links, this.twinOwner.expel),
    peers: Effect.sync(() => Array.from(this.links.values(), (link) => link.peer!)),
    changes: this.subscribers.stream(() => this.ups()),
    watch: (observer) => this.subscribers.watch(() => this.ups(), observer),
    send: (to, conversation, message) => Effect.sync(() => this.sender.send(to, conversation, message)),
    sendNow: (to, conversation, message) => this.sender.send(to, conversation, message),
    reportSlow: (slow) => {
      this.sender.broadcast(this.links.keys(), "handshake", { _tag: "here", slow })
      // A relayed link has put its frame into the outbox of a direct one.
      for (const { wire } of this.links.values()) wire.flush?.()
    },
    onSlow: (listener) => void (this.slow = listener),
    backlogBytes: (peerId) => this.links.get(peerId)?.outbox.bytes() ?? 0,
    broadcast: (to, conversation, message) => Effect.sync(() => this.sender.broadcast(to, conversation, message)),
    reach: (peerId, via) =>
      Effect.suspend(() => {
        const dial = Effect.async<void>((resume) => {
          const link = this.relay.dial(peerId, via, () => resume(Effect.void))
          return Effect.sync(() => this.abort(link))
        })
        return this.links.get(peerId)?.wire.isHealing?.() === true ? Effect.delay(dial, healingMs) : dial
      }),
    renew: (peerId) => Effect.sync(() => this.renewals.renew(peerId)),
    received: (peerId) => this.links.get(peerId)?.bytesIn ?? 0,
    allowanceMs: this.table.allowanceMs,
    disconnect: (peerId, reason) =>
      this.ifLinked(peerId, (link) => this.end(link, reason, "disconnected by this node")),
    reject: (peerId, detail) => this.ifLinked(peerId, (link) => this.invalid(link, detail)),
    unanswered: Effect.sync(() => this.unanswered()),
    listed: () => this.listed(),
    routes: Effect.sync(() => this.routes()),
    otherProtocols: () => this.options.otherProtocols?.list() ?? [],
    counters: Effect.sync(() => ({ ...this.counters }))
  })

  private ifLinked(peerId: PeerId, act: (link: Link) => void): Effect.Effect<void> {
    return Effect.sync(() => {
      const link = this.links.get(peerId)
      if (link !== undefined) act(link)
    })
  }

  private *ups(): Generator<LinkChange> {
    for (const link of this.links.values()) yield { _tag: "up", peer: link.peer! }
  }

  /** Sends a goodbye to every peer and stops accepting links. */
  close(): void {
    this.closed = true
    for (const link of Array.from(this.table.pending)) this.drop(link, "this node is leaving", "destroy")
    // Close relayed links first, while the direct links that carry them are still up.
    const links = Array.from(this.links.values()).sort((a, b) => b.via.length - a.via.length)
    for (const link of links) this.end(link, "left", "this node is leaving")
    this.subscribers.end()
  }

  /** Takes down an established link. */
  private end(link: Link, reason: DownReason, detail: string, how: "end" | "destroy" | "later" = "end"): void {
    if (link.phase !== "up") return
    const { peerId } = link.peer!
    link.phase = "over"
    if (this.links.get(peerId) === link) this.links.delete(peerId)
    this.table.stale.delete(peerId)
    if (reason === "abandoned" || reason === "invalid" || reason === "slow") this.table.hold(peerId)
    this.subscribers.publish({ _tag: "down", peerId, reason, ...link.isDropped && { isDropped: true } })
    if (link.via.length === 0) this.relay.gone(peerId)
    if (how === "destroy" || reason === "slow") link.wire.destroy()
    else if (how === "later") this.fork(Effect.delay(Effect.sync(() => link.wire.destroy()), renewedMs))
    else {
      link.outbox.offer(this.encode({ _tag: "goodbye", reason }), "control")
      link.wire.end()
    }
    this.fork(Effect.logDebug("link down", { peerId, reason, detail }))
  }

  /** Closes a connection that never completed its handshake. */
  private drop(link: Link, detail: string, how: "end" | "destroy"): void {
    if (link.phase === "over") return
    link.phase = "over"
    this.table.noLongerPending(link)
    link.wire[how]()
    link.settle({ _tag: "failed", detail })
  }
}
