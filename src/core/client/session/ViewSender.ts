/** Tracks which of a room's views one client has been sent, and produces its next message. */
import { withField } from "../../../protocol/Frame.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import { viewBytesMax } from "../../../protocol/Limits.ts"
import type { Resync } from "../../../protocol/SessionRequests.ts"
import type { OwnView } from "../../../protocol/View.ts"
import { type Ack, basesMax, forSubscription, isPackedView, withOwn } from "../../../protocol/ViewBits.ts"
import { maySend } from "../../data/checks/ViewChecks.ts"
import { BitWriter } from "../../data/codec/Bits.ts"
import { Memo } from "../../data/codec/Memo.ts"
import { diff } from "../../data/Delta.ts"
import type { Base, Packing, RoomFeed } from "./RoomFeed.ts"
import type { ReceivedView } from "./Views.ts"

const out = new BitWriter()
out.encoding = "edits"

/** The changes that have been encoded for each feed's latest view. */
const memos = new WeakMap<RoomFeed, { readonly number: number; readonly memo: Memo }>()

const memoOf = (feed: RoomFeed): Memo => {
  let known = memos.get(feed)
  if (known?.number !== feed.number) {
    known = { number: feed.number, memo: new Memo() }
    memos.set(feed, known)
  }
  return known.memo
}

interface Sent {
  readonly view: Base
  own: OwnView | null
}

/**
 * In a game with secrets, adds one client's own part to each shared message. Both parts are deltas against the same
 * base and travel together, so they always show the same event, also on a transport that loses messages.
 */
class OwnViews {
  /** Finds the client's own part of a view. Null for a spectator. */
  viewer: ((shown: ReceivedView) => OwnView | null) | null = null

  /**
   * The part sent with each view, oldest first. It never changes, because the node cannot know which copy a client has
   * kept. A WeakMap would make the garbage collector copy every part once.
   */
  private readonly sent: Array<Sent> = []
  private latest: OwnView | null = null

  /** `snapshotOf` returns the feed's latest view in full, as this client reads it. */
  constructor(private readonly snapshotOf: (feed: RoomFeed) => Uint8Array | null) {}

  /** Whether the client's part of this view differs from the last one sent. */
  hasChanged({ shown }: Base): boolean {
    return (this.viewer?.(shown) ?? null) !== this.latest
  }

  /** Whether this view has already been sent, but for another seat than the client's current one. */
  isOutdated(head: Base): boolean {
    const sent = this.sentWith(head)
    return sent !== undefined && sent.own?.seat !== this.viewer?.(head.shown)?.seat
  }

  /** Completes `body`, which is the feed's latest view as a delta against `base`, or in full if that is null. */
  add(body: Uint8Array, feed: RoomFeed, base: Base | null, subscription: number): Uint8Array {
    const whole = this.completed(body, feed, base, subscription)
    const bytes = whole.length - body.length
    const sent = bytes > viewBytesMax ? this.sentWith(feed.head) : undefined
    if (sent?.own == null) return whole
    feed.onOversized?.("privateView", bytes)
    sent.own = { ...sent.own, privateView: null }
    return this.completed(body, feed, base, subscription)
  }

  private completed(body: Uint8Array, feed: RoomFeed, base: Base | null, subscription: number): Uint8Array {
    const head = feed.head!
    if (this.sentWith(head) === undefined) this.sent.push({ view: head, own: this.viewer?.(head.shown) ?? null })
    const own = this.latest = this.sentWith(head)!.own
    const held = this.sentWith(base)
    const before = held?.own ?? null
    this.forgetBefore(held)
    if (own === before) return body
    const schema = feed.codec.schemas?.PrivateView
    const view = own?.privateView ?? null
    const known = before?.privateView
    const isPackedDelta = isPackedView(body) && known != null
    if (!isPackedDelta && !maySend(schema, view, known)) return this.snapshot(feed, subscription) ?? body
    try {
      if (!isPackedView(body)) return withField(body, "own", base === null ? own : diff(before, own, "edits"))
      out.clear()
      out.memo = memoOf(feed)
      return feed.codec.own!.write(out, own, before) ? withOwn(body, out.taken()) : body
    } catch {
      return this.snapshot(feed, subscription) ?? body
    }
  }

  private sentWith(view: Base | null): Sent | undefined {
    return this.sent.find((one) => one.view === view)
  }

  /** No later delta can have an older base than this one, or one that is more than `basesMax` views old. */
  private forgetBefore(base: Sent | undefined): void {
    const { sent } = this
    while (base === undefined ? sent.length > basesMax + 1 : sent[0] !== base) sent.shift()
  }

  /** As for the shared view, a snapshot can hold what no delta can express. It leaves out an invalid private view. */
  private snapshot(feed: RoomFeed, subscription: number): Uint8Array | null {
    const { latest } = this
    const isValid = latest === null || maySend(feed.codec.schemas?.PrivateView, latest.privateView)
    const own = isValid ? latest : { ...latest, privateView: null }
    this.sentWith(feed.head)!.own = own
    const snapshot = this.snapshotOf(feed)
    return snapshot && withField(forSubscription(snapshot, subscription), "own", own)
  }
}

export class ViewSender {
  /** Whether the client accepts packed views. */
  readsBits: Packing = false
  /** Whether the client extrapolates with the game's `ahead` between views. */
  foresees = false
  /** Whether a delta may have a base of any age. A full view would only set a slow client further back. */
  reachesAnyBase = false
  /** The client's own part of each view, in a game with secrets. */
  readonly own: OwnViews = new OwnViews((feed) => this.messageOf(feed, null, false))
  /** The size of the largest view so far, including a game's view that was passed by reference. */
  largestBytes = 0
  /** The match's round in the last view sent, if there is one. */
  sentRound: number | null = null

  /** The view that the client is certain to hold when the next one arrives. */
  private base: Base | null = null
  /** The views sent since then, which may have been lost. Oldest first. */
  private unconfirmed: Array<Base> = []
  /** The number and seat of the last view sent, and that seat's last applied input. */
  private number = 0
  private seat: SeatId | null = null
  private applied: number | undefined
  /** The log entry of the last view sent. Infinite before the first, whose events are not news to the client. */
  private seq = Infinity
  /** The ack in `base`. It stays null if views can be lost, so that each of them carries its ack. */
  private ack: Exclude<Ack, "same"> = null
  /** Whether the room ended before this client joined. Its views are withheld, because no end notice would follow them. */
  private hasMissedEnd = false

  /** `isLossy` is whether the transport can lose views. For `isByReference`, see `RoomFeed.byReference`. */
  constructor(private readonly isLossy: boolean, private readonly isByReference = false) {}

  /** Takes what the client says it can read. `hash` is that of the node's codec. */
  announced({ differences, views }: Omit<typeof Resync.Type, "_tag">, hash: number): void {
    this.readsBits = views === hash && (differences ? "differences" : true)
  }

  /** The client begins to watch this feed, which other clients may have kept open. */
  begin({ newest }: RoomFeed): void {
    this.hasMissedEnd = newest?.view.ended === true
    this.seq = Infinity
    this.sentRound = null
  }

  /** Whether the client has been sent any view of its room. */
  get hasSent(): boolean {
    return this.seq !== Infinity
  }

  /** Whether this view has forgotten events that the client has not been sent. */
  wouldMissEvents(shown: ReceivedView, seat: SeatId | null): boolean {
    const { events, seatEvents } = shown.view
    const own = seatEvents === undefined || seat === null ? this.own.viewer?.(shown)?.events : seatEvents[seat]
    return Math.max(events?.forgottenUpTo ?? 0, own?.forgottenUpTo ?? 0) > this.seq
  }

  /** Forgets the client's base, so that the next view is sent in full. */
  reset(): void {
    this.base = null
    this.unconfirmed = []
    this.number = 0
  }

  /** Records that the client has received this view. */
  confirm(number: number): void {
    const at = this.unconfirmed.findIndex((sent) => sent.number === number)
    if (at >= 0) this.base = this.unconfirmed.splice(0, at + 1)[at]!
  }

  /** Whether views can be due that are neither news nor acknowledge an input. */
  isEager({ codec }: RoomFeed): boolean {
    // Without these schemas, a client's own part changes only with its ack.
    return !this.foresees || this.readsBits !== true ||
      (codec.schemas?.PrivateView ?? codec.schemas?.Event) !== undefined
  }

  /** Whether the feed has a view that this client needs. */
  isDue(feed: RoomFeed, seat: SeatId | null): boolean {
    if (feed.head === null || (this.hasMissedEnd && feed.head.view.ended)) return false
    if (this.number >= feed.number) return false
    return !this.foresees || this.readsBits !== true || seat !== this.seat || this.number < feed.newsNumber
      || (seat !== null && feed.head.view.acks[seat]?.[0] !== this.applied)
      || (feed.codec.own !== undefined && this.own.hasChanged(feed.head))
  }

  /** Whether the last view went out without this seat's ack, although each client needs its own. */
  owesAck({ codec }: RoomFeed, seat: SeatId): boolean {
    return !codec.tellsAcks && codec.own === undefined && seat !== this.seat
  }

  /** Returns the message for the feed's latest view and records it as sent. Null if there is no view. */
  take(feed: RoomFeed, subscription: number, seat: SeatId | null): Uint8Array | null {
    const { head } = feed
    if (this.isLossy && this.base !== null && feed.number - this.base.number > basesMax) this.base = null
    const message = this.messageOf(feed, this.base, this.readsBits)
    if (head === null || message === null) return null
    const ack = feed.codec.tellsAcks ? "same" : this.acknowledge(head, seat)
    const shared = feed.addressed(message, subscription, ack)
    const base = this.base !== null && feed.isDelta(message, this.base) ? this.base : null
    const body = feed.codec.own === undefined ? shared : this.own.add(shared, feed, base, subscription)
    this.largestBytes = Math.max(this.largestBytes, body.length)
    this.number = head.number
    this.seq = head.view.seq
    this.sentRound = head.view.match?.round ?? null
    this.hasMissedEnd = false
    this.seat = seat
    this.applied = seat === null ? undefined : head.view.acks[seat]?.[0]
    if (this.isLossy) {
      if (this.unconfirmed.push(head) > basesMax) this.unconfirmed.shift()
    } else if (!this.keepsBase(feed, base)) {
      this.base = head
      if (ack !== "same") this.ack = ack
    }
    return body
  }

  private messageOf(feed: RoomFeed, base: Base | null, asBits: Packing): Uint8Array | null {
    const message = feed.message(base, asBits, this.reachesAnyBase)
    if (message === null || !this.isByReference) return message
    this.largestBytes = Math.max(this.largestBytes, message.length)
    return feed.byReference(message, base)
  }

  /**
   * A view that only this client needs does not become its base. The next news is then encoded once for the whole room.
   */
  private keepsBase(feed: RoomFeed, base: Base | null): boolean {
    return base !== null && !this.isEager(feed) && base.number === feed.newsNumber
  }

  private acknowledge({ view }: Base, seat: SeatId | null): Ack {
    const at = seat === null ? undefined : view.acks[seat]
    if (seat === null || at === undefined) return null
    const known = this.base === null ? null : this.ack
    return known?.seat === seat && known.at[0] === at[0] && known.at[1] === at[1] ? "same" : { seat, at }
  }
}
