/**
 * Distributes one room's views to all its clients. A view is encoded once per base that clients hold, and they nearly
 * always hold the same one.
 */
import { encodeBody } from "../../../protocol/Frame.ts"
import { viewBytesMax } from "../../../protocol/Limits.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { type Ack, basesMax, encodeView, forSubscription, heartbeatMs } from "../../../protocol/ViewBits.ts"
import { maySend } from "../../data/checks/ViewChecks.ts"
import { BitWriter } from "../../data/codec/Bits.ts"
import { diff } from "../../data/Delta.ts"
import { callsMax } from "../../room/Trail.ts"
import type { ViewCodec } from "./ViewCodec.ts"
import type { ReceivedView } from "./Views.ts"

/** A subscriber that is notified of new views. */
export interface Watcher {
  readonly viewed: () => void
  /** Called for a `lagging` watcher while the previous view is still the feed's newest. */
  readonly willView?: (next: ReceivedView) => void
}

/**
 * The cached messages from one base to view `number`. Undefined until first needed, and null if the encoding failed.
 */
interface Encoded {
  readonly number: number
  /** Indexed by `formOf`. */
  readonly messages: Array<Uint8Array | null | undefined>
}

/** Packed or MessagePack. `differences` are packed too, for a predicting client whose rules have diverged. */
export type Packing = boolean | "differences"

const formOf = (asBits: Packing): number => asBits === true ? 0 : asBits ? 2 : 1
const formByReference = 3

/** A view that clients may hold as the base of deltas. */
export interface Base {
  readonly number: number
  readonly shown: ReceivedView
  /** The part of the view that all clients receive. */
  readonly view: RoomView
  writer: ReturnType<ViewCodec["writerFrom"]> | null
  encoded: Encoded | null
}

interface Addressed {
  readonly message: Uint8Array
  readonly subscription: number
  readonly body: Uint8Array
}

const out = new BitWriter()
out.encoding = "edits"

/** News may wait for the next tick if ticks are at most this far apart. Clients draw other objects later than that. */
const waitMsMax = 20

const noAcks: RoomView["acks"] = {}

const sameAcks = (a: RoomView["acks"], b: RoomView["acks"]): boolean => {
  if (a !== b) { for (const seat in b) if (a[seat]?.[0] !== b[seat]![0]) return false }
  return true
}

export class RoomFeed {
  readonly codec: ViewCodec
  readonly watchers = new Set<Watcher>()
  /** The watchers that are notified of every view. The others are notified only of news and acknowledgements. */
  readonly eager = new Set<Watcher>()
  /** The watchers that have not been sent a view that is due. */
  readonly lagging = new Set<Watcher>()
  /** The newest view. */
  head: Base | null = null
  /** Called when a message exceeds `viewBytesMax`, and is not sent. */
  onOversized: ((rule: "view" | "privateView", bytes: number) => void) | undefined
  /** While it is set, it takes the place of the game's own view, which is too large. */
  standIn: Pick<RoomView, "game" | "state"> | null = null

  private readonly heartbeatTicks: number
  private readonly mayWait: boolean
  private readonly nothing: Pick<Base, "encoded"> = { encoded: null }
  private news: Base | null = null
  /** The number of the last view that `newsNumber` has examined. */
  private judged = 0
  /** The last results of `addressed` for an unchanged ack and for none. Most clients of a room can share one of them. */
  private readonly shared: Array<Addressed | null> = [null, null]

  /**
   * `counts.encoded` is increased for each message encoded. `number` is the latest view's number, or 0, so that a
   * reopened feed can continue its numbering.
   */
  constructor(
    codec: ViewCodec,
    tickRate: number,
    private readonly counts: { encoded: number },
    public number = 0
  ) {
    this.codec = codec.predicted?.forRoom() ?? codec
    this.heartbeatTicks = Math.floor(heartbeatMs * tickRate / 1_000)
    this.mayWait = 1_000 / tickRate <= waitMsMax
  }

  get newest(): ReceivedView | null {
    return this.head?.shown ?? null
  }

  /** Publishes a new view and notifies the watchers that may need it. */
  show(shown: ReceivedView): void {
    const { eager, head: before, lagging, standIn, watchers } = this
    if (lagging.size > 0) { for (const watcher of lagging) watcher.willView?.(shown) }
    const whole = standIn === null ? shown.view : { ...shown.view, ...standIn }
    const view = this.codec.own === undefined ? whole : { ...whole, acks: noAcks }
    this.head = { number: ++this.number, shown, view, writer: null, encoded: null }
    const isForAll = eager.size === watchers.size || this.newsNumber === this.number ||
      shown.view.acks !== before?.shown.view.acks
    for (const watcher of isForAll ? watchers : eager) watcher.viewed()
  }

  /** The number of the latest view that all extrapolating clients need. */
  get newsNumber(): number {
    const { head, news, number } = this
    if (head !== null && this.judged < number && (news === null || this.isNews(head, news))) this.news = head
    this.judged = number
    return this.news?.number ?? 0
  }

  /**
   * The message that takes a client from `base` (null for none) to the latest view, without the subscription number.
   * `asBits` selects the packed format. Returns null before the first view, and if the message is too large. Unless
   * `reachesAnyBase`, a client that is far behind gets a full view, which it can share with others.
   */
  message(base: Base | null, asBits: Packing, reachesAnyBase = false): Uint8Array | null {
    if (this.head === null) return null
    // A large state can take a slow client longer than `basesMax` views, and another one would only set it further back.
    const reach = !asBits ? 1 : this.codec.predicted ? callsMax : basesMax
    const isNear = base !== null && (reachesAnyBase || this.number - base.number <= reach)
    const message = (isNear ? this.once(base, asBits) : null) ?? this.once(null, asBits) ??
      this.once(null, false)
    if (message === null || message.length <= viewBytesMax) return message
    this.onOversized?.("view", message.length)
    return null
  }

  /**
   * Replaces a result of `message` in MessagePack, which has shown that the view may be sent. This one has the view's number in
   * the place of the game's own view, and no state.
   */
  byReference(message: Uint8Array, base: Base | null): Uint8Array {
    const head = this.head!
    const from = base !== null && this.isDelta(message, base) ? base : null
    const bare = ({ number, view: { state: _, ...view } }: Base): RoomView => ({ ...view, game: number })
    // `message` has filled this cache.
    const { messages } = (from ?? this.nothing).encoded!
    const fields = { epoch: head.shown.epoch, number: head.number }
    messages[formByReference] ??= encodeBody(
      from === null
        ? { _tag: "snapshot", ...fields, view: bare(head) }
        : { _tag: "delta", ...fields, base: from.number, patch: diff(bare(from), bare(head), "edits") },
      "msgpack"
    )
    return messages[formByReference]
  }

  /** Completes a result of `message` for one client. */
  addressed(message: Uint8Array, subscription: number, ack: Ack): Uint8Array {
    if (ack !== "same" && ack !== null) return forSubscription(message, subscription, ack)
    const slot = ack === null ? 1 : 0
    const known = this.shared[slot]
    if (known?.message === message && known.subscription === subscription) return known.body
    const body = forSubscription(message, subscription, ack)
    this.shared[slot] = { message, subscription, body }
    return body
  }

  /** Whether a result of `message` is a delta against this base, as opposed to a full view. */
  isDelta(message: Uint8Array, { encoded }: Base): boolean {
    return encoded !== null && encoded.messages.includes(message)
  }

  /**
   * At high tick rates, news waits for at most one tick. Inputs wait only in the tick after the last news, so that a
   * busy room sends half as many messages. Other deviations from `ahead` are looked for in every second tick.
   */
  private isNews({ shown: { epoch }, view }: Base, since: Base): boolean {
    const before = { epoch: since.shown.epoch, view: since.view }
    if (epoch !== before.epoch) return true
    if (this.codec.next === null || view.clock - before.view.clock >= this.heartbeatTicks) return true
    const ticks = view.clock - before.view.clock
    // After any event but a tick, the next tick may never come.
    const mayWait = this.mayWait && ticks === view.seq - before.view.seq && !view.ended && ticks % 2 === 1
    if (mayWait && ticks === 1) return false
    if (!sameAcks(before.view.acks, view.acks)) return true
    if (mayWait) return false
    try {
      if (!this.write(view, since, true, true)) return false
      // Cache the bits, because nearly all clients hold this base and will need them next.
      const { number } = this
      this.counts.encoded++
      since.encoded = { number, messages: [undefined] }
      since.encoded.messages[formOf(true)] = encodeView({
        epoch,
        number,
        base: since.number,
        bits: out.taken()
      })
      return true
    } catch {
      return true
    }
  }

  private once(base: Base | null, asBits: Packing): Uint8Array | null {
    const { number } = this
    const from = base ?? this.nothing
    if (from.encoded?.number !== number) from.encoded = { number, messages: [undefined] }
    const { messages } = from.encoded
    const form = formOf(asBits)
    const known = messages[form]
    if (known !== undefined) return known
    const message = this.encode(base, asBits)
    messages[form] = message
    return message
  }

  /** Writes the view to `out`. Returns false if it matches the extrapolation. */
  private write(view: RoomView, base: Base | null, asBits: Packing, onlyIfNews = false): boolean {
    out.clear()
    if (base === null) return this.codec.write(out, view)
    const { predicted } = this.codec
    if (asBits === "differences" && predicted) return predicted.writeDifference(out, view, base.view)
    base.writer ??= this.codec.writerFrom(base.view)
    return base.writer(out, view, onlyIfNews)
  }

  /**
   * Returns null if the view cannot be encoded this way: no patch can express it, or it does not match the game's
   * schema.
   */
  private encode(from: Base | null, asBits: Packing): Uint8Array | null {
    const { number, shown: { epoch }, view } = this.head!
    const base = from?.number ?? null
    const isPackedDelta = asBits && from !== null
    if (!isPackedDelta && !maySend(this.codec.schemas?.View, view.game, from?.view.game)) return null
    this.counts.encoded++
    try {
      if (!asBits) {
        return encodeBody(
          from === null
            ? { _tag: "snapshot", epoch, number, view }
            : { _tag: "delta", epoch, base, number, patch: diff(from.view, view, "edits") },
          "msgpack"
        )
      }
      this.write(view, from, asBits)
      return encodeView({ epoch, number, base, bits: out.taken() })
    } catch {
      return null
    }
  }
}
