/** Forwards one client's actions to the host, and returns their results once the room shows them. */
import type { Effect } from "effect"
import type { Watcher } from "../../core/client/session/RoomFeed.ts"
import * as Boundary from "../../core/host/sequencer/Boundary.ts"
import * as Actions from "../../core/room/Actions.ts"
import { tokenOfAccount } from "../../core/room/SeatTokens.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { Result } from "../../protocol/Action.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { isShowing } from "../../protocol/RoomName.ts"
import type { SendActions } from "../../protocol/Session.ts"
import { SeatError } from "../../services/clients/GameClient.ts"
import type * as Complete from "../../services/node/Complete.ts"
import { type ClientSession, encode } from "./ClientSession.ts"

export class ClientActions implements Watcher {
  /** The client's latest batch. */
  private batch: SendActions | null = null
  isAnswered = true

  constructor(
    private readonly session: ClientSession,
    private readonly game: AnyGame,
    private readonly gameClient: Complete.GameClient,
    private readonly submit: (request: Effect.Effect<void>) => void
  ) {}

  /**
   * Returns false for a batch that no correct client sends. A connection has only one sender, so that it cannot push
   * other senders' receipts out of the room.
   */
  receive(sent: SendActions): boolean {
    if (sent.sender !== (this.batch ?? sent).sender) return false
    const checked = Boundary.actions(sent.actions, this.game.actionBytesMax)
    const batch = typeof checked === "string" ? sent : { ...sent, actions: checked.value }
    const { gameClient, game, session } = this
    const { room } = batch
    const spectator = batch.spectator && Boundary.playerName(session.access?.name ?? batch.spectator)
    if (room !== session.room || (spectator !== null && session.awaitsAdmission)) return true
    this.batch = batch
    this.isAnswered = false
    session.feed?.eager.add(session)
    const refusal = isShowing(room) || gameClient.resultIn === undefined
      ? "This room does not accept actions."
      : typeof checked === "string"
      ? checked
      : Actions.refusalOf(game, spectator !== null)
    if (refusal === null) this.viewed()
    else this.answer(Actions.refusing(batch, refusal))
    // A batch that was applied before the removal has its true result by now.
    if (!this.isAnswered && spectator !== null && this.isRemoved(room)) {
      this.answer(Actions.refusing(batch, new SeatError({ reason: "removed" }).detail))
    }
    if (this.isAnswered) return typeof checked !== "string"
    // A player who is not seated here yet repeats the batch later.
    const request = spectator === null
      ? session.seating?.held.relay?.(batch)
      : gameClient.relay?.(room, spectator, batch)
    if (request !== undefined) this.submit(request)
    return true
  }

  viewed(): void {
    const result = this.isAnswered ? null : this.result()
    if (result !== null) this.answer(result)
  }

  /** The result of the latest batch as of the newest view, or null if it has not been applied. */
  result(): Result | null {
    const { batch, gameClient, session } = this
    const shown = session.feed?.newest
    return batch?.room !== session.room || shown == null ? null : gameClient.resultIn?.(shown, batch) ?? null
  }

  private isRemoved(room: RoomId): boolean {
    const { access } = this.session
    return access !== null && this.gameClient.isRemoved(room, tokenOfAccount(access.account))
  }

  private answer(result: Result): void {
    this.isAnswered = true
    this.session.answer(encode({ _tag: "action-result", ...result }))
  }
}
