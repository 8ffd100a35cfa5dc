/**
 * One client's session on a node, with backpressure. A client that reads slowly skips views and gets the latest
 * when it catches up. One that stops reading is disconnected. The client reports its progress (`FlowControl`),
 * unless its transport paces messages itself. Then only the socket's buffer shows a backlog.
 */
import { FlowControl } from "../../../core/client/session/FlowControl.ts"
import { pingEveryMs } from "../../../core/client/session/Pings.ts"
import type { RoomFeed, Watcher } from "../../../core/client/session/RoomFeed.ts"
import { ViewSender } from "../../../core/client/session/ViewSender.ts"
import * as Path from "../../../core/election/health/Path.ts"
import type { Source } from "../../../core/network/admission/Source.ts"
import { TokenBucket } from "../../../core/network/admission/TokenBucket.ts"
import type { Account } from "../../../protocol/Account.ts"
import type { Result } from "../../../protocol/Action.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { RoomId, SeatId, TokenHash } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import type { NodeMessage, Refused, SendActions } from "../../../protocol/Session.ts"
import { isBackendRoom } from "../../../protocol/Unlisted.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { heartbeatMs } from "../../../protocol/ViewBits.ts"
import type { SeatError, ShownView } from "../../../services/clients/GameClient.ts"
import type { ServedSeat } from "../../../services/clients/ServedClient.ts"
import type { SessionEnd, SessionSocket } from "../../../services/clients/Sessions.ts"
import type { GatewayMetrics } from "./GatewayMetrics.ts"
import type { SeatAudit } from "./SeatAudit.ts"

/** Views are skipped while more than this many bytes are buffered. */
const busyBytes = 64 * 1024
const overtakingBytesMax = 2 * 1024
/** Pieces wait while more than this many bytes are buffered. */
const fullBytes = 1024 * 1024
/**
 * A client is disconnected if more than `slowBytes` are waiting besides its largest view, or if its socket stays busy for
 * `slowAfterMs` without any progress.
 */
const slowBytes = 4 * 1024 * 1024
export const slowAfterMs = 10_000
/** A client that sends nothing for this long, not even a pong, is disconnected. */
export const silentAfterMs = 15_000
/** The interval between keepalive probes. A resting client's pings do their job, apart from measuring the round trip. */
const probeEveryMs = 5_000
const restingProbeEveryMs = 30_000
/** A client must send its first valid message within this time. */
const speaksWithinMs = 10_000
/** A client is disconnected after this many invalid messages. */
export const invalidMessagesMax = 32
/** Messages over the rate limit are dropped. A client that exceeds the limit by this many is disconnected. */
const excessMax = 1_920
/** The rate limit on a client's messages: the rate per second, and the burst size. */
export const messagesPerSecond = 240
export const messagesAtOnce = 480

/** Reasons for which a connection is closed immediately, without flushing or a closing handshake. */
export const atOnce: ReadonlySet<SessionEnd> = new Set(["slow", "silent"])

export const encode = (message: NodeMessage): Uint8Array => encodeBody(message, "msgpack")

export interface Seating {
  readonly token: string
  readonly held: ServedSeat
  /** The seat number for a token can change (see `GameClient`). */
  readonly seat: SeatId
  readonly audit: SeatAudit
}

/** What `Accounts` has granted a client. A null `room` gives access only to the room list and to finding rooms. */
export interface Access {
  readonly account: Account
  /** See `Verified`. */
  readonly aliases?: ReadonlyArray<string> | undefined
  readonly name: string | null
  readonly room: RoomId | null
}

/** Every id by which a room may know the client's player. */
export const idsOf = (access: Pick<Access, "account" | "aliases"> | null): ReadonlyArray<string> =>
  access === null ? [] : [access.account.id, ...access.aliases ?? []]

/** See `ClientActions`. */
interface Actions extends Watcher {
  /** Null before the first batch. */
  readonly senderHash: TokenHash | null
  readonly isAnswered: boolean
  readonly receive: (batch: SendActions, nowMs: number) => boolean
  readonly result: () => Result | null
}

/** What a session reports to the service that owns it. */
export interface SessionOwner {
  readonly now: () => number
  /** The seat's inputs were not applied as they were sent. */
  readonly disputed: (session: ClientSession, seating: Seating) => void
  /** Asks for a check of the client's timeouts within `delayMs`. */
  readonly remind: (session: ClientSession, delayMs: number) => void
}

export class ClientSession implements Watcher {
  readonly allowance: TokenBucket
  /** Counts the messages that exceed `allowance`. */
  readonly patience: TokenBucket
  /** Set while the client is signed in. */
  access: Access | null = null
  room: string | null = null
  /** The client's request to open a room, until the `join` that follows it. */
  opening: { readonly room: RoomId; readonly options: RoomOptions } | null = null
  feed: RoomFeed | null = null
  /** The client's id for its latest subscription; 0 before the first. */
  subscription = 0
  /** Whether the client was playing before this subscription, and so has a view to show. */
  isReturning = false
  /** Whether the room has a seat for the client's token, even if the client has not been seated here yet. */
  hasSeat: () => boolean = () => false
  findSeat: ((shown: ShownView) => SeatId | undefined) | undefined
  readonly views: ViewSender
  seating: Seating | null = null
  /** The seat that the client says it held before, while it waits to be seated here. */
  had: SeatId | null = null
  /** Whether the player was last reported as present to the held seat. */
  isPresent = true
  /** The token of the seat that the client holds or is waiting for. */
  token: string | null = null
  /** Null until the client sends an action. */
  actions: Actions | null = null
  /** On a dev node, counts the bytes of the views that a player gets. */
  onSent: ((room: string, seat: SeatId, bytes: number, nowMs: number) => void) | undefined
  /** See `Welcome.isQuiet`. */
  isQuiet = false
  /** The client owes no keepalive before this time. See `Welcome.resting`. */
  restsUntilMs = -Infinity
  /** Whether its room, its seat or its match's stage has changed since the last check. */
  hasMoved = false
  /** Whether the node had reached its limit of clients when this one connected. */
  isAboveLimit = false
  wasRefused = false
  invalidMessages = 0
  heardAtMs: number
  /** Whether the client has ever sent a valid message. */
  hasSpoken = false
  private readonly sinceMs: number
  private readonly path = Path.make(0)
  /** When the unanswered keepalive probe was sent, if there is one. */
  private askedAtMs: number | null = null
  private probedAtMs: number
  private readonly now: () => number

  private readonly flow: FlowControl | null
  /** Whether the last message that `flow` has queued is a view. */
  private isViewLast = false
  private busySinceMs: number | null = null
  private cluster: (() => Uint8Array) | null = null
  /** The ping whose pong waits for the next view, and when it arrived. */
  private pinged: { readonly at: number; readonly sinceMs: number } | null = null
  /** The parts of the last audited view that the audit depends on. */
  private auditedSeats: RoomView["seats"] | null = null
  private auditedLineage: RoomView["lineage"] | null = null
  private auditedInput: number | undefined
  private auditedHash: number | undefined

  constructor(
    private readonly socket: SessionSocket,
    readonly source: Source,
    private readonly metrics: GatewayMetrics,
    private readonly owner: SessionOwner
  ) {
    const { now } = owner
    this.now = now
    this.views = new ViewSender(socket.sendNewest !== null, socket.shareView !== undefined)
    const link = { send: socket.send, isFull: () => socket.bufferedBytes() > fullBytes }
    this.flow = socket.hasFlowControl === true ? null : new FlowControl(link, now)
    this.views.reachesAnyBase = this.flow !== null
    this.heardAtMs = this.probedAtMs = this.sinceMs = now()
    this.allowance = new TokenBucket(messagesPerSecond, messagesAtOnce, now())
    this.patience = new TokenBucket(messagesPerSecond, excessMax, now())
  }

  get isTunnelled(): boolean {
    return this.socket.isTunnelled === true
  }

  get hasUnread(): boolean {
    return this.socket.hasUnread?.() === true
  }

  get hasBacklog(): SessionSocket["hasBacklog"] {
    return this.socket.hasBacklog
  }

  get bots(): SessionSocket["bots"] {
    return this.socket.bots
  }

  /** For how long the client has owed a keepalive. */
  silentMs(nowMs: number): number {
    return nowMs - Math.max(this.restsUntilMs, this.heardAtMs + (this.isQuiet ? pingEveryMs : 0))
  }

  get isGuest(): boolean {
    return this.socket.isGuest === true
  }

  get isNearby(): boolean {
    return this.socket.isNearby === true
  }

  /** Whether it is still unknown if the client may be in its room. The room's first view settles that. */
  get awaitsAdmission(): boolean {
    return this.feed?.head === null && isBackendRoom(this.room!)
  }

  /** Whether the client's first `join` has had its answer: a seat, a refusal, or a spectator's view. */
  get isJoinAnswered(): boolean {
    return this.wasRefused || this.seating !== null || (this.token === null && this.feed?.newest != null)
  }

  get isOpen(): boolean {
    return this.socket.isOpen()
  }

  /** Sends a message that must not be skipped. Such messages should be small and rare. */
  send(body: Uint8Array): void {
    if (this.isOpen && !this.closeIfSlow()) this.write(body)
  }

  /** Like `send`, for a small answer whose meaning does not depend on the messages that it overtakes. */
  answer(body: Uint8Array): void {
    if (!this.isOpen || this.closeIfSlow()) return
    this.flow?.overtook(body)
    this.socket.send(body)
  }

  /** Takes a `read`. Returns false if the node has not asked for it. */
  reported(number: number): boolean {
    if (this.flow?.reported(number) !== true) return false
    this.busySinceMs &&= this.now()
    this.flow.pump()
    this.flush()
    return true
  }

  private write(body: Uint8Array): void {
    this.isViewLast = false
    const passed = this.flow === null ? body : this.flow.pass(body)
    if (passed === null) this.flow!.pump()
    else this.socket.send(passed)
  }

  /** Sends a periodic message, which must not overtake a view of the cluster that is waiting. */
  sendUnlessBusy(body: Uint8Array): void {
    if (this.cluster === null && this.flow?.isBusy !== true) this.send(body)
  }

  /** Sends the latest view of the cluster, replacing any older one that is still unsent. `take` is called as it is sent. */
  sendCluster(take: () => Uint8Array): void {
    this.cluster = take
    this.flush()
  }

  /** Answers a ping together with the next view, which saves a write. Outside a room it answers at once. */
  pongLater(at: number): void {
    if (this.pinged !== null) this.answer(this.takePong())
    if (this.socket.sendBoth === undefined || this.room === null) return this.answer(encode({ _tag: "pong", at }))
    this.pinged = { at, sinceMs: this.now() }
    this.owner.remind(this, heartbeatMs + 1)
  }

  /** Sends a pong for which no view has come. Returns the time until the next call. */
  pongIfLate(nowMs: number): number {
    if (this.pinged === null) return Infinity
    const leftMs = this.pinged.sinceMs + heartbeatMs - nowMs
    if (leftMs >= 0) return Math.min(leftMs, heartbeatMs) + 1
    this.answer(this.takePong())
    return Infinity
  }

  private takePong(): Uint8Array {
    const { at, sinceMs } = this.pinged!
    this.pinged = null
    return encode({ _tag: "pong", at, heldMs: this.now() - sinceMs })
  }

  seat(seating: Seating): void {
    this.seating = seating
    this.had = null
    this.isPresent = true
    this.auditedSeats = null
    this.feed?.eager.add(this)
    this.audit()
    this.acknowledge(seating)
    this.moved()
  }

  unseat(): void {
    this.token = null
    this.seating = null
    this.views.own.viewer = null
    this.moved()
  }

  /** See `hasMoved`. */
  moved(): void {
    this.hasMoved = true
    this.owner.remind(this, 0)
  }

  /** Taking over a seat that is still present needs no event, so there may be no next view to carry its ack. */
  private acknowledge({ held, seat }: Seating): void {
    const { feed } = this
    if (feed?.newest == null || !this.views.owesAck(feed, seat)) return
    const { newest } = feed
    if (newest.view.seats[seat]?.away === false && held.within(newest) === seat) feed.show(newest)
  }

  viewed(): void {
    if (this.isDue) {
      this.audit()
      this.flush()
    }
    const { actions, feed } = this
    actions?.viewed()
    if (feed === null || feed.eager.size === 0 || this.views.isEager(feed)) return
    if (actions?.isAnswered !== false && !this.isBusy) feed.eager.delete(this)
  }

  /** A view keeps only the recent events, so a client that has skipped too many needs the last view that still has them. */
  willView(next: ShownView): void {
    if (this.views.wouldMissEvents(next, this.ackedSeat)) this.sendLastView()
  }

  /** Sends the view that is due even to a busy client, because no later one can take its place. */
  sendLastView(): void {
    if (this.flow !== null && this.isOpen && !this.closeIfSlow() && this.isDue) this.sendView()
  }

  private get isBusy(): boolean {
    return this.busySinceMs !== null || this.flow?.isBusy === true
  }

  /**
   * The seat whose acknowledgement goes with a view. A client needs one to finish joining. The view that first shows its seat
   * is sent before it is seated here, and in a slow game the next one may be a second away.
   */
  private get ackedSeat(): SeatId | null {
    const shown = this.token === null ? null : this.feed?.newest
    return this.seating?.seat ?? this.had ?? (shown && this.findSeat?.(shown)) ?? null
  }

  private get isDue(): boolean {
    return this.feed !== null && this.views.isDue(this.feed, this.ackedSeat)
  }

  private audit(): void {
    const { feed, seating } = this
    const newest = feed?.newest ?? null
    if (seating === null || newest === null) return
    const { acks, lineage, seats } = newest.view
    const ack = acks[seating.seat]
    const isSameAck = ack?.[0] === this.auditedInput && ack?.[1] === this.auditedHash
    if (isSameAck && seats === this.auditedSeats && lineage === this.auditedLineage) return
    // After a network split the seat number may belong to another player, so check that it is this token's.
    if (seating.held.within(newest) !== seating.seat) return
    this.auditedSeats = seats
    this.auditedLineage = lineage
    this.auditedInput = ack?.[0]
    this.auditedHash = ack?.[1]
    if (!seating.audit.viewed(newest.view)) this.owner.disputed(this, seating)
  }

  /** Makes the next view a full one, because the client lacks the baseline for deltas. */
  resync(): void {
    const { feed } = this
    this.views.reset()
    feed?.eager.add(this)
    // A client ignores a view whose number it knows, so a different own part needs a new number.
    if (feed?.head != null && this.views.own.isOutdated(feed.head)) feed.show(feed.head.shown)
    else this.flush()
  }

  watch(feed: RoomFeed, room: string): void {
    this.feed = feed
    this.room = room
    feed.watchers.add(this)
    this.views.begin(feed)
    this.resync()
    this.moved()
  }

  unwatch(): RoomFeed | null {
    const feed = this.feed
    feed?.watchers.delete(this)
    feed?.eager.delete(this)
    feed?.lagging.delete(this)
    this.feed = null
    this.room = null
    this.views.reset()
    this.moved()
    return feed
  }

  /** The time until `probe` is due. It is due at once if the clock has been set back. */
  probeInMs(nowMs: number): number {
    const { path, probedAtMs, restsUntilMs } = this
    const mayWait = restsUntilMs > nowMs && path.samples > 0
    return nowMs < probedAtMs ? 0 : probedAtMs + (mayWait ? restingProbeEveryMs : probeEveryMs) - nowMs
  }

  /** Sends a keepalive probe, or disconnects a client that is silent or slow. */
  probe(): void {
    this.probedAtMs = this.now()
    const isMute = !this.hasSpoken && this.now() - this.sinceMs >= speaksWithinMs
    if (isMute || this.now() - this.heardAtMs > silentAfterMs) this.socket.end("silent")
    else if (this.isOpen && !this.closeIfSlow()) {
      this.askedAtMs ??= this.now()
      this.socket.ask()
    }
  }

  /** Records the answer to a keepalive probe. */
  answered(): void {
    if (this.askedAtMs !== null) Path.sample(this.path, this.now() - this.askedAtMs)
    this.askedAtMs = null
  }

  /**
   * An upper estimate of the round trip to the client. Null before a probe is answered, over UDP, which has none, and for a
   * page on this machine, whose only delay is that of `simulateNetwork`, which probes bypass.
   */
  get roundTripMs(): number | null {
    const { deviationMs, meanMs, samples } = this.path
    return samples === 0 || this.socket.sendNewest !== null || this.isNearby ? null : meanMs + 4 * deviationMs
  }

  /** The allowance of the path to the client, or 0 on a LAN. */
  get allowanceMs(): number {
    return (this.socket.isNearby ?? this.source.isHere) ? 0 : Path.allowanceMs(this.path)
  }

  end(why: SessionEnd): void {
    if (!atOnce.has(why) && this.isOpen) this.flow?.finish()
    this.socket.end(why)
  }

  /** Sends pending views, unless the client is busy. */
  private flush(): void {
    if (!this.isOpen || this.closeIfSlow()) return
    const { isBusy } = this
    // A long view must not keep the client from learning that its room has a host.
    const mayOvertake = this.isViewLast && this.flow?.waitingCount === 1 && this.busySinceMs === null
    if (this.cluster !== null && (!isBusy || mayOvertake)) {
      const body = this.cluster()
      this.cluster = null
      if (mayOvertake && body.length <= overtakingBytesMax) this.answer(body)
      else this.write(body)
    }
    if (!this.isDue) return
    if (!isBusy) return this.sendView()
    this.metrics.views.skipped++
    this.flow?.skipped()
    this.feed!.lagging.add(this)
  }

  private sendView(): void {
    const { flow, socket } = this
    const feed = this.feed!
    if (feed.lagging.size > 0) feed.lagging.delete(this)
    const body = this.views.take(feed, this.subscription, this.ackedSeat)
    if (body === null) return
    this.metrics.views.sent++
    socket.shareView?.(this.room!, feed.number, feed.head!.view.game)
    if (this.seating !== null) this.onSent?.(this.room!, this.seating.seat, body.length, this.now())
    if (socket.sendNewest !== null) return socket.sendNewest(body)
    const passed = flow === null ? body : flow.pass(body)
    if (passed !== null) return this.pinged === null ? socket.send(passed) : socket.sendBoth!(passed, this.takePong())
    if (this.pinged !== null) this.answer(this.takePong())
    this.isViewLast = true
    flow!.pump()
  }

  /** Call when the socket's buffer drains, to send the views that were held back. */
  drained(): void {
    if (this.busySinceMs === null || !this.isOpen) return
    this.flow?.pump()
    if (this.socket.bufferedBytes() <= busyBytes) this.flush()
  }

  private closeIfSlow(): boolean {
    const bytes = this.socket.bufferedBytes()
    if (bytes <= busyBytes) this.busySinceMs = null
    else this.busySinceMs ??= this.now()
    const isStuck = this.busySinceMs !== null && this.now() - this.busySinceMs >= slowAfterMs
    if (!isStuck && bytes + (this.flow?.waitingBytes ?? 0) <= slowBytes + this.views.largestBytes) return false
    this.metrics.slow(1)
    this.socket.end("slow")
    return true
  }
}

/** Sends a `SeatError` to the client. See `Refused.last` for `last`. */
export const refuse = (
  session: ClientSession,
  subscription: number,
  { detail, reason }: SeatError,
  more: Pick<typeof Refused.Type, "isShutOut" | "last"> = {}
): void => {
  session.wasRefused = true
  session.send(encode({ _tag: "refused", subscription, reason, detail, ...more }))
}
