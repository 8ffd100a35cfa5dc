/**
 * The bots that a tab's player has asked for. A replica may die before it reads a request, so each one is repeated in
 * every new subscription, until the answer to a later ping shows that it has arrived. Its token makes it idempotent.
 */
import type { SeatToken } from "../../../protocol/Ids.ts"
import type { AddBot } from "../../../protocol/Session.ts"

type Request = typeof AddBot.Type

interface Pending {
  readonly request: Request
  /** The token of the player's own seat. A request ends with that seat. */
  readonly player: SeatToken
  sent: { readonly subscription: number; readonly atMs: number } | null
}

export class BotRequests {
  private pending: ReadonlyArray<Pending> = []

  add(request: Request, player: SeatToken): void {
    this.pending = [...this.pending, { request, player, sent: null }]
  }

  /** Returns the requests to send. Call it once the seat has been granted in this subscription. */
  due(player: SeatToken, subscription: number, nowMs: number): ReadonlyArray<Request> {
    this.pending = this.pending.filter((one) => one.player === player)
    const due = this.pending.filter(({ sent }) => sent?.subscription !== subscription)
    for (const one of due) one.sent = { subscription, atMs: nowMs }
    return due.map(({ request }) => request)
  }

  /** The node has answered the ping that was sent at `pingedAtMs`. */
  confirm(subscription: number, pingedAtMs: number): void {
    this.pending = this.pending.filter(({ sent }) => sent?.subscription !== subscription || sent.atMs > pingedAtMs)
  }
}
