/**
 * In a game with secrets, adds one client's own part to each shared message. Both parts are deltas against the same
 * base and travel together, so they always show the same event, also on a transport that loses messages.
 */
import type { Edition } from "../../protocol/Edition.ts"
import { withField } from "../../protocol/Frame.ts"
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

export class OwnViews {
  /** Finds the client's own part of a view. Null for a spectator. */
  viewer: ((shown: ReceivedView) => OwnView | null) | null = null

  /**
   * The part sent with each view, oldest first. It never changes, because the node cannot know which copy a client has
   * kept. A WeakMap would make the garbage collector copy every part once.
   */
  private readonly sent = new Map<Base, OwnView | null>()
  private latest: OwnView | null = null

  /** Whether the client's part of this view differs from the last one sent. */
  hasChanged({ shown }: Base): boolean {
    return (this.viewer?.(shown) ?? null) !== this.latest
  }

  /** Whether this view has already been sent, but for another seat than the client's current one. */
  isOutdated(head: Base): boolean {
    return this.sent.has(head) && this.sent.get(head)?.seat !== this.viewer?.(head.shown)?.seat
  }

  /** Completes `body`, which is the feed's latest view as a delta against `base`, or in full if that is null. */
  add(body: Uint8Array, feed: RoomFeed, base: Base | null, subscription: number, edition: Edition): Uint8Array {
    const head = feed.head!
    if (!this.sent.has(head)) this.sent.set(head, this.viewer?.(head.shown) ?? null)
    const own = this.latest = this.sent.get(head) ?? null
    const before = (base && this.sent.get(base)) ?? null
    this.forgetBefore(base)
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

  /** No later delta can have an older base than this one, or one that is more than `basesMax` views old. */
  private forgetBefore(base: Base | null): void {
    const { sent } = this
    const isKnown = base !== null && sent.has(base)
    for (const oldest of sent.keys()) {
      if (isKnown ? oldest === base : sent.size <= basesMax + 1) return
      sent.delete(oldest)
    }
  }

  /** As for the shared view, a snapshot can hold what no delta can express. It leaves out an invalid private view. */
  private snapshot(feed: RoomFeed, subscription: number): Uint8Array | null {
    const { latest } = this
    const isValid = latest === null || maySend(feed.codec.schemas?.PrivateView, latest.privateView)
    const own = isValid ? latest : { ...latest, privateView: null }
    this.sent.set(feed.head!, own)
    const snapshot = feed.message(null, false)
    return snapshot && withField(forSubscription(snapshot, subscription), "own", own)
  }
}
