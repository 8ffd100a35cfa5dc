/**
 * In a game with secrets, adds one client's own part to each shared message. Both parts are deltas against the same
 * base and travel together, so they always show the same event, also on a transport that loses messages.
 */
import type { Edition } from "../../protocol/Edition.ts"
import { withField } from "../../protocol/Frame.ts"
import { viewBytesMax } from "../../protocol/Limits.ts"
import type { OwnView } from "../../protocol/View.ts"
import { basesMax, forSubscription, isPackedView, withOwn } from "../../protocol/ViewBits.ts"
import { maySend } from "../checks/ViewChecks.ts"
import { BitWriter } from "../codec/Bits.ts"
import { Memo } from "../codec/Memo.ts"
import { diff } from "../Delta.ts"
import type { Base, RoomFeed } from "./RoomFeed.ts"
import type { ReceivedView } from "./Views.ts"

const out = new BitWriter()

/** The changes that have been encoded for each feed's latest view. */
const memos = new WeakMap<RoomFeed, { readonly number: number; readonly memo: Memo }>()

const memoOf = (feed: RoomFeed): Memo => {
  let known = memos.get(feed)
  if (known?.number !== feed.number) memos.set(feed, known = { number: feed.number, memo: new Memo() })
  return known.memo
}

interface Sent {
  readonly view: Base
  own: OwnView | null
}

export class OwnViews {
  /** Finds the client's own part of a view. Null for a spectator. */
  viewer: ((shown: ReceivedView) => OwnView | null) | null = null

  /**
   * The part sent with each view, oldest first. It never changes, because the node cannot know which copy a client has
   * kept. A WeakMap would make the garbage collector copy every part once.
   */
  private readonly sent: Array<Sent> = []
  private latest: OwnView | null = null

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
  add(body: Uint8Array, feed: RoomFeed, base: Base | null, subscription: number, edition: Edition): Uint8Array {
    const whole = this.completed(body, feed, base, subscription, edition)
    const bytes = whole.length - body.length
    const sent = bytes > viewBytesMax ? this.sentWith(feed.head) : undefined
    if (sent?.own == null) return whole
    feed.onOversized?.("privateView", bytes)
    sent.own = { ...sent.own, privateView: null }
    return this.completed(body, feed, base, subscription, edition)
  }

  private completed(
    body: Uint8Array,
    feed: RoomFeed,
    base: Base | null,
    subscription: number,
    edition: Edition
  ): Uint8Array {
    const head = feed.head!
    if (this.sentWith(head) === undefined) this.sent.push({ view: head, own: this.viewer?.(head.shown) ?? null })
    const own = this.latest = this.sentWith(head)!.own
    const held = this.sentWith(base)
    const before = held?.own ?? null
    this.forgetBefore(held)
    if (own === before) return body
    const [schema, view, known] = [feed.codec.schemas?.PrivateView, own?.privateView ?? null, before?.privateView]
    const isPackedDelta = isPackedView(body) && known != null
    if (!isPackedDelta && !maySend(schema, view, known, edition)) return this.snapshot(feed, subscription) ?? body
    try {
      if (!isPackedView(body)) return withField(body, "own", base === null ? own : diff(before, own, edition))
      out.clear()
      out.edition = edition
      out.memo = edition === 1 ? null : memoOf(feed)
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
    const snapshot = feed.message(null, false)
    return snapshot && withField(forSubscription(snapshot, subscription), "own", own)
  }
}
