/** What one screen has been sent of a room's feed, and so what it is to be sent next. */
import type { SeatId } from "../../protocol/Ids.ts"
import { type Ack, basesMax, forSubscription } from "../../protocol/ViewBits.ts"
import type { Base, RoomFeed } from "./RoomFeed.ts"

export class ViewSender {
  /** Whether the screen takes views as bits. */
  readsBits = false
  /** Whether it goes on by the game's `ahead` where it is told nothing. */
  foresees = false

  /** The view that the screen is sure to hold when the next one comes. */
  private base: Base | null = null
  /** What was sent since, and may have been lost; oldest first. */
  private unconfirmed: Array<Base> = []
  /** Of the last view that was sent: its number, for which seat, and what it said of that seat's inputs. */
  private number = 0
  private seat: SeatId | null = null
  private ack: Exclude<Ack, "same"> = null

  /** `isLossy`: views may get lost on their way. */
  constructor(private readonly isLossy: boolean) {}

  /** The screen holds nothing: the next view is whole. */
  reset(): void {
    this.base = null
    this.unconfirmed = []
    this.number = 0
  }

  /** The screen says that this view has come. */
  confirm(number: number): void {
    const at = this.unconfirmed.findIndex((sent) => sent.number === number)
    if (at >= 0) this.base = this.unconfirmed.splice(0, at + 1)[at]!
  }

  /** Whether the feed has anything that the screen of this seat needs. */
  isDue(feed: RoomFeed, seat: SeatId | null): boolean {
    if (feed.head === null) return false
    return this.number < (this.foresees && this.readsBits && seat === this.seat ? feed.newsNumber : feed.number)
  }

  /** The message with the feed's newest view, which counts as sent from now on; null where there is none. */
  take(feed: RoomFeed, subscription: number, seat: SeatId | null): Uint8Array | null {
    const { head } = feed
    const message = feed.message(this.base, this.readsBits)
    if (head === null || message === null) return null
    const ack = feed.codec.tellsAcks ? "same" : this.acknowledge(head, seat)
    this.number = head.number
    this.seat = seat
    if (!this.isLossy) this.base = head
    else if (this.unconfirmed.push(head) > basesMax) this.unconfirmed.shift()
    return forSubscription(message, subscription, ack)
  }

  private acknowledge({ shown }: Base, seat: SeatId | null): Ack {
    const at = seat === null ? undefined : shown.view.acks[seat]
    if (seat === null || at === undefined) return this.ack = null
    const known = this.isLossy || this.base === null ? null : this.ack
    return known?.seat === seat && known.at[0] === at[0] && known.at[1] === at[1] ? "same" : this.ack = { seat, at }
  }
}
