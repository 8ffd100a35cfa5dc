/** Shows the player's pending actions in the room's views, by the game's `predictMoves`. */
import type { ActionQueue } from "../../core/client/session/ActionQueue.ts"
import { mayMoveIn } from "../../core/client/session/OwnTurn.ts"
import { type Unconfirmed, unconfirmed } from "../../core/client/session/Unconfirmed.ts"
import type { ReceivedView } from "../../core/client/session/Views.ts"
import { toolsOf } from "../../games/ClientTools.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { RoomState } from "./Room.ts"

type Views = Pick<RoomState, "privateView" | "view">

export class OptimisticViews {
  private pending: Unconfirmed | null = null
  /** The latest result, which keeps its identity until the views or the actions change. */
  private last: { readonly from: Views; readonly actions: ReadonlyArray<unknown>; readonly to: Views } | null = null
  private hasFailed = false

  constructor(
    private readonly predictMove: NonNullable<AnyGame["predictMove"]>,
    /** A whole game, and not a description. */
    private readonly rules: AnyGame
  ) {}

  /** Null if the confirmed views apply. `seat` is the player's seat in `shown`. */
  views(shown: ReceivedView, queue: ActionQueue, seat: SeatId | null, idles?: boolean): Views | null {
    this.pending = unconfirmed(this.pending, shown, queue, idles)
    const { actions, base: { own, view: { game, match } } } = this.pending
    // Outside a match and out of turn, the game's moves are refused.
    const plays = seat !== null && (match === null || (match.stage === "playing" && match.players.includes(seat)))
    if (!plays || !mayMoveIn(this.pending.base, seat) || actions.length === 0) {
      this.last = null
      return null
    }
    const from = { view: game, privateView: own?.privateView ?? null }
    const { last } = this
    const continues = last !== null && last.from.view === game && last.from.privateView === from.privateView
      && last.actions.length <= actions.length && last.actions.every((action, at) => action === actions[at])
    const to = actions.slice(continues ? last.actions.length : 0)
      .reduce((views: Views, action) => this.after(views, action, seat), continues ? last.to : from)
    this.last = { from, actions, to }
    return to
  }

  /** An action that cannot be predicted appears once it is confirmed. The mistake recurs, so it is reported only once. */
  private after(views: Views, action: unknown, seat: SeatId): Views {
    try {
      const predicted = this.predictMove(
        views.view,
        toolsOf(this.rules).rules!.parsed(this.rules, action),
        seat,
        views.privateView
      )
      const { privateView = views.privateView, view } = predicted
      return { view, privateView }
    } catch (thrown) {
      if (!this.hasFailed) console.error("hostless: the game's predictMoves failed.", thrown)
      this.hasFailed = true
      return views
    }
  }
}
