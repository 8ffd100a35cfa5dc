/**
 * Treats a view that is too large to send like one whose rule has failed: clients keep the last view that fitted, and their
 * moves are still acknowledged. Only encoding shows a view's size, so this begins when a feed has refused a message.
 */
import { encodeBody } from "../../../protocol/Frame.ts"
import { viewBytesMax } from "../../../protocol/Limits.ts"
import type { RoomView } from "../../../protocol/View.ts"
import type { AnyRules } from "../../room/Rules.ts"
import { mayIdle } from "../../room/Stepless.ts"
import type { RoomFeed } from "./RoomFeed.ts"
import { onlyTicks, type ReceivedView } from "./Views.ts"

export const oversizedError = (rule: string, bytes: number): RangeError =>
  new RangeError(
    `The result of ${rule} takes ${bytes} bytes, but a client can be sent at most ${viewBytesMax}. `
      + "Show each player only the part of the world that is near them."
  )

const gameOf = ({ game, state }: RoomView): Pick<RoomView, "game" | "state"> =>
  state === undefined ? { game } : { game, state }

const fits = (view: RoomView): boolean => {
  try {
    return encodeBody(view, "msgpack").length <= viewBytesMax
  } catch {
    return false
  }
}

export class OversizedViews {
  /** The view before the feed's newest. */
  private previous: RoomView | null = null
  /** The last view that was too large. Null while views fit. */
  private failed: ReceivedView | null = null

  constructor(private readonly feed: RoomFeed, private readonly game: AnyRules) {}

  get isFailing(): boolean {
    return this.failed !== null
  }

  /** The feed's newest view is too large. Returns false if that was known. Otherwise, show it again. */
  begin(): boolean {
    const { feed, previous } = this
    if (this.failed !== null) return false
    this.failed = feed.newest
    feed.standIn = gameOf(previous ?? feed.head!.view)
    return true
  }

  /** Call it before the feed shows a view. Returns true if that is the first one to fit again. */
  look(shown: ReceivedView): boolean {
    const { failed, feed, game } = this
    this.previous = feed.head?.view ?? null
    if (failed === null || shown.view.game === failed.view.game) return false
    // Measuring is slow, so ticks alone prompt it once a second. Where ticks are skipped, a move can pass for one, and may
    // bring the last view for a long time.
    const isRecent = shown.view.clock - failed.view.clock < game.tickRate
    if (isRecent && !mayIdle(game) && onlyTicks(failed, shown)) return false
    this.failed = fits(shown.view) ? null : shown
    if (this.failed === null) feed.standIn = null
    return this.failed === null
  }
}
