/** Applies batches of actions to a room, and keeps the receipts that make them exactly-once (see `protocol/Action`). */
import type { Schema } from "effect"
import {
  type Actor,
  type Batch,
  reasonLengthMax,
  type Receipt,
  type Receipts,
  receiptsMax,
  type Result
} from "../protocol/Action.ts"
import type { EventOf, RoomSnapshot as RoomState } from "../protocol/Event.ts"
import { encodeBody } from "../protocol/Frame.ts"
import type { Seq, TokenHash } from "../protocol/Ids.ts"
import { check, fitsExactly } from "./ClientValues.ts"
import * as Match from "./Match.ts"
import { type AnyRules, reasonOf, refuse } from "./Rules.ts"

/** Limits the size of a room's state: its receipts hold at most this many reasons in all. */
const refusalsMax = 1_024

/** The receipts of a room that event `seq` opened. A batch from before that may have been applied in its predecessor. */
export const noReceipts = (seq: Seq): Receipts => ({ kept: [], forgottenUpTo: seq })

const including = ({ forgottenUpTo, kept }: Receipts, receipt: Receipt): Receipts => {
  const all = [...kept.filter(({ sender }) => sender !== receipt.sender), receipt]
  let refusals = all.reduce((sum, one) => sum + one.refusals.length, 0)
  let dropped = 0
  while (all.length - dropped > receiptsMax || refusals > refusalsMax) refusals -= all[dropped++]!.refusals.length
  return { kept: all.slice(dropped), forgottenUpTo: all[dropped - 1]?.seq ?? forgottenUpTo }
}

/**
 * The result of a batch, or null if it has certainly not been applied. A batch whose receipt may have been dropped has
 * an unknown result, and must never be applied.
 */
export const resultOf = (
  { receipts, seq }: RoomState,
  sender: TokenHash,
  { number, since }: Pick<Batch, "number" | "since">
): Result | null => {
  const receipt = receipts?.kept.find((one) => one.sender === sender)
  if (receipt?.number === number) return { number, seq: receipt.seq, refusals: receipt.refusals }
  const isUnknown = receipt === undefined ? since < (receipts?.forgottenUpTo ?? 0) : number < receipt.number
  return isUnknown ? { number, seq, refusals: null } : null
}

/** Why this game refuses all actions of a player or spectator, or null. Such batches never enter the log. */
export const refusalOf = (rules: AnyRules, isSpectator: boolean): string | null => {
  if (rules.Action === undefined) return "This game has no actions."
  return isSpectator && rules.onSpectatorAction === undefined ? "Spectators cannot act in this game." : null
}

/** The result of a batch that is refused as a whole, without entering the log. */
export const refusing = ({ actions, number, since }: Batch, reason: string): Result => ({
  number,
  seq: since,
  refusals: actions.map((_, index) => [index, reason.slice(0, reasonLengthMax)])
})

/** A copy of the action in normal form, with its size, or what is wrong with it. */
export const sendable = (
  action: unknown,
  schema: Schema.Schema.AnyNoContext | undefined
): { readonly action: unknown; readonly bytes: number } | string => {
  const checked = check("action", action, schema)
  return typeof checked === "string"
    ? checked
    : { action: checked.value, bytes: encodeBody(checked.value, "msgpack").length }
}

const isAction = ({ Action }: AnyRules, action: unknown): boolean => Action !== undefined && fitsExactly(Action, action)

/** The game's next state or a `Refusal`. The reasons become part of the room's state, so their text must not change. */
const attempt = (
  rules: AnyRules,
  { game, match, moderation, seats }: RoomState,
  by: Actor,
  action: unknown
): unknown => {
  if (!isAction(rules, action)) return refuse("The action does not match the game's Action schema.")
  const watching = (name: string): unknown =>
    rules.onSpectatorAction === undefined
      ? refuse("You are not playing in a match.")
      : rules.onSpectatorAction(game, action, name)
  if (typeof by === "string") {
    return moderation?.isLocked === true ? refuse("The moderator has locked this room.") : watching(by)
  }
  const record = seats.find(({ seat }) => seat === by)
  if (record === undefined) return refuse("You have no seat in this room.")
  if (moderation?.muted.includes(by) === true) return refuse("The moderator has muted you.")
  const plays = match === null || (match.stage === "playing" && match.players.includes(by))
  return plays ? rules.onAction!(game, action, by) : watching(record.profile.name)
}

const withGame = (rules: AnyRules, state: RoomState, game: unknown): RoomState => {
  const { match } = state
  return { ...state, game, match: match?.stage === "playing" && rules.outcome(game).over ? Match.over(match) : match }
}

/** The room after a batch. Throws if the game's rules do. */
export const apply = (
  rules: AnyRules,
  before: RoomState,
  { actions, batch, by, seq }: EventOf<"actions">
): RoomState => {
  const refusals: Array<readonly [number, string]> = []
  const state = actions.reduce((now: RoomState, action, index) => {
    const game = attempt(rules, now, by, action)
    if (game === undefined) throw new TypeError("onAction and onSpectatorAction must return a state or refuse(reason).")
    const reason = reasonOf(game)
    if (reason === null) return withGame(rules, now, game)
    // Half a surrogate pair would not survive encoding, and the nodes' states would differ.
    refusals.push([index, reason.slice(0, reasonLengthMax).replace(/\p{Surrogate}/gu, "")])
    return now
  }, before)
  if (batch === undefined) return state
  // A room has no receipts if its game gained actions after it was opened.
  const receipts = state.receipts ?? noReceipts(0 as Seq)
  return { ...state, receipts: including(receipts, { sender: batch.sender, number: batch.number, seq, refusals }) }
}
