/** Makes a room forget an account that has no seat any more. */
import type { EventOf, RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { Outbox } from "../../protocol/Outbox.ts"
import { forgotten } from "../Announcing.ts"
import { type Applying, callPrivately, withResult } from "../Applying.ts"
import * as Match from "../Match.ts"
import { type AnyRules, reasonOf } from "../Rules.ts"
import { placeholderName } from "./Record.ts"

interface Named {
  readonly seat: SeatId
  readonly id: string | null
  readonly name: string
}

const outboxWithout = (outbox: Outbox, id: string): Outbox => {
  const anonymous = <Player extends Named>(player: Player): Player =>
    player.id === id ? { ...player, id: null, name: placeholderName(player.seat) } : player
  return {
    ...outbox,
    leavers: outbox.leavers.map(anonymous),
    pending: outbox.pending.map((one) =>
      one._tag === "result" ? { ...one, result: { ...one.result, players: one.result.players.map(anonymous) } } : one
    )
  }
}

/** Events, reasons for refusals and copies of earlier states may all quote the account. */
const recordsWithout = (rules: AnyRules, { retried: _, ...state }: RoomState, id: string): RoomState => {
  const { former, moderation, outbox, receipts, undo } = state
  const kept = receipts?.kept.map((receipt) => ({
    ...receipt,
    refusals: receipt.refusals.map(([index]) => [index, "The move was refused."] as const)
  }))
  return {
    ...state,
    ...forgotten(rules, state, state.seq),
    ...former && { former: { ...former, ids: former.ids.filter((other) => other !== id) } },
    ...moderation && { moderation: { ...moderation, last: null } },
    ...outbox && { outbox: outboxWithout(outbox, id) },
    ...receipts && kept && { receipts: { ...receipts, kept } },
    ...undo && { undo: { ...undo, points: [] } }
  }
}

export const erased = (rules: AnyRules, before: RoomState, { account, seat }: EventOf<"removed">): Applying => {
  if (account === null) return before
  const room = recordsWithout(rules, before, account)
  const result = callPrivately(rules, room, "onErase", { id: account, seat })
  if (result === undefined || reasonOf(result) !== null) throw new TypeError("onErase must return the next state.")
  const state = withResult(room, result)
  const { match } = state
  return match !== null && Match.isOn(match) && rules.outcome(state.game).over
    ? { ...state, match: Match.over(match) }
    : state
}
