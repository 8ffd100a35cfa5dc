/**
 * One screen's connection: what it is sent, and how much. Views are conflated: a screen that does not take them is spared
 * some, and gets the newest when it is ready again; one that takes nothing is closed.
 */
import type { Source } from "../../core/admission/Source.ts"
import { TokenBucket } from "../../core/admission/TokenBucket.ts"
import type { RoomFeed, Watcher } from "../../core/screen/RoomFeed.ts"
import { ViewSender } from "../../core/screen/ViewSender.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { NodeMessage } from "../../protocol/Session.ts"
import type { HeldSeat } from "../../services/GameClient.ts"
import type { ScreenEnd, ScreenSocket } from "../../services/Screens.ts"
import type { GatewayMetrics } from "./GatewayMetrics.ts"
import type { SeatAudit } from "./SeatAudit.ts"

/** With more than this under way, a screen is spared views. */
export const busyBytes = 64 * 1024
/** With more than this under way, or busy for so long, a screen is closed. */
export const slowBytes = 4 * 1024 * 1024
export const slowAfterMs = 10_000
/** A screen that answers no ping for so long is gone. */
export const silentAfterMs = 15_000
/** So is one that has said nothing that makes sense for so long since it came. */
export const speaksWithinMs = 10_000
/** A screen that sends so many messages that no schema takes is closed. */
export const invalidMessagesMax = 32
/** A screen that sends so many more at once than it may is closed; what is less is dropped. */
const excessMax = 1_920
/** Messages that a screen may send per second, and at once. */
export const messagesPerSecond = 240
export const messagesAtOnce = 480

/** For these a connection ends without sending what waits, or hearing the other end's word. */
export const atOnce: ReadonlySet<ScreenEnd> = new Set(["slow", "silent"])

export const encode = (message: NodeMessage): Uint8Array => encodeBody(message, "msgpack")

export interface Seating {
  readonly token: string
  readonly held: HeldSeat
  /** Another one may come for the same token (see GameClient). */
  readonly seat: SeatId
  readonly audit: SeatAudit
}

export class Screen implements Watcher {
  readonly allowance: TokenBucket
  /** For what is over the allowance. */
  readonly patience: TokenBucket
  room: string | null = null
  feed: RoomFeed | null = null
  /** What the screen calls its newest subscription; 0 before the first. */
  subscription = 0
  readonly views: ViewSender
  seating: Seating | null = null
  /** The seat that it says it had, while it waits for that one here. */
  had: SeatId | null = null
  /** Whether the seat's player can be heard, as far as the seat's holder was told. */
  isPresent = true
  /** The token of the seat that it has or waits for. */
  token: string | null = null
  invalidMessages = 0
  heardAtMs: number
  /** Whether it has ever said anything that makes sense. */
  hasSpoken = false
  private readonly sinceMs: number

  private busySinceMs: number | null = null
  private cluster: Uint8Array | null = null

  constructor(
    private readonly socket: ScreenSocket,
    readonly source: Source,
    private readonly metrics: GatewayMetrics,
    private readonly now: () => number,
    /** Told that the seat's inputs were not applied as they were sent. */
    private readonly disputed: (screen: Screen, seating: Seating) => void
  ) {
    this.views = new ViewSender(socket.sendNewest !== null)
    this.heardAtMs = this.sinceMs = now()
    this.allowance = new TokenBucket(messagesPerSecond, messagesAtOnce, now())
    this.patience = new TokenBucket(messagesPerSecond, excessMax, now())
  }

  get isNearby(): boolean {
    return this.socket.isNearby === true
  }

  get isOpen(): boolean {
    return this.socket.isOpen()
  }

  /** Sends what must not be missed: small and rare. */
  send(body: Uint8Array): void {
    if (this.isOpen && !this.closeIfSlow()) this.socket.send(body)
  }

  /** Sends the newest picture of the cluster; an older one that still waits is dropped. */
  sendCluster(body: Uint8Array): void {
    this.cluster = body
    this.flush()
  }

  seat(seating: Seating): void {
    this.seating = seating
    this.had = null
    this.isPresent = true
    this.audit()
  }

  viewed(): void {
    if (!this.isDue) return
    this.audit()
    this.flush()
  }

  private get isDue(): boolean {
    return this.feed !== null && this.views.isDue(this.feed, this.seating?.seat ?? this.had)
  }

  private audit(): void {
    const { feed, seating } = this
    const newest = feed?.newest ?? null
    // After a split another player may have this number in the view: only what is this token's counts.
    if (seating === null || newest === null || seating.held.within(newest) !== seating.seat) return
    if (!seating.audit.viewed(newest.view)) this.disputed(this, seating)
  }

  /** The screen lacks the base of what it was sent: the next view is whole. */
  resync(): void {
    this.views.reset()
    this.flush()
  }

  watch(feed: RoomFeed, room: string): void {
    this.feed = feed
    this.room = room
    feed.watchers.add(this)
    this.resync()
  }

  unwatch(): RoomFeed | null {
    const feed = this.feed
    feed?.watchers.delete(this)
    this.feed = null
    this.room = null
    this.views.reset()
    return feed
  }

  ping(): void {
    const isMute = !this.hasSpoken && this.now() - this.sinceMs >= speaksWithinMs
    if (isMute || this.now() - this.heardAtMs > silentAfterMs) this.socket.end("silent")
    else if (this.isOpen && !this.closeIfSlow()) this.socket.ask()
  }

  end(why: ScreenEnd): void {
    this.socket.end(why)
  }

  /** Sends what waits, as far as the screen takes it. */
  private flush(): void {
    if (!this.isOpen || this.closeIfSlow()) return
    const busy = this.busySinceMs !== null
    if (this.cluster !== null && !busy) {
      this.socket.send(this.cluster)
      this.cluster = null
    }
    if (!this.isDue) return
    if (busy) return void this.metrics.views.skipped++
    const body = this.views.take(this.feed!, this.subscription, this.seating?.seat ?? this.had)
    if (body === null) return
    this.metrics.views.sent++
    if (this.socket.sendNewest === null) this.socket.send(body)
    else this.socket.sendNewest(body)
  }

  /** Bytes have left: what was held back may go now. */
  drained(): void {
    if (this.busySinceMs !== null && this.socket.bufferedBytes() <= busyBytes) this.flush()
  }

  private closeIfSlow(): boolean {
    const bytes = this.socket.bufferedBytes()
    if (bytes <= busyBytes) {
      this.busySinceMs = null
      return false
    }
    const now = this.now()
    this.busySinceMs ??= now
    if (bytes <= slowBytes && now - this.busySinceMs < slowAfterMs) return false
    this.metrics.slow(1)
    this.socket.end("slow")
    return true
  }
}
