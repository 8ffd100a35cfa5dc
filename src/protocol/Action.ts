/**
 * Actions: discrete moves that are applied exactly once and in order.
 *
 * Each sender (a client session or a bot) has one numbered batch in flight and repeats it until it gets the result. A
 * batch becomes a single event, and the room's state keeps a receipt for each sender's latest batch. Any host can
 * therefore recognise a repeat, and any node can report the result (client sessions: Ongaro's thesis, section 6.3). The
 * receipt has a digest of the batch, so that another batch with the same number is refused.
 */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { Count, Profile, SeatId, Seq, TokenHash } from "./Ids.ts"
import { optional } from "./Optional.ts"

/** The maximum size of one action as MessagePack, unless the game sets its own. */
export const actionBytesMax = 1_024
export const actionsPerBatchMax = 16
/** The number of senders whose receipts a room keeps. */
export const receiptsMax = 256
/** A longer reason for a refusal is truncated. */
export const reasonLengthMax = 160

export const Actions = Schema.Array(Schema.Unknown).pipe(Schema.minItems(1), Schema.maxItems(actionsPerBatchMax))

export const Seen = Schema.Array(Seq).pipe(Schema.maxItems(actionsPerBatchMax))

/** The refusals of a late move. They become part of the room's state, and a client recognises them by their text. */
export const lateReasons = {
  play: "The move was made before this match began.",
  turn: "The move was made before this turn began."
} as const

/** A player's seat or a spectator's name. */
export const Actor = Schema.Union(SeatId, Profile.fields.name)
export type Actor = typeof Actor.Type

export const Batch = Schema.Struct({
  /** Increases with each batch of a sender. */
  number: Count,
  /** The last event that the sender had seen when it first sent the batch. */
  since: Seq,
  /** For each action, the last event that its player had seen when making it. Missing if that is `since` for all. */
  seen: optional(Seen),
  actions: Actions
})
export type Batch = typeof Batch.Type

/** The hash of a batch as it was sent, before its actions were parsed. Missing in what 0.6.0 or earlier stored. */
export const digest = optional(Count)

/** What the client's node adds to a batch: a spectator's account, and the actions that exceed the client's rate limit. */
export const vouched = {
  account: optional(Account),
  limited: optional(Schema.Array(Count).pipe(Schema.maxItems(actionsPerBatchMax)))
}

/** A batch on its way from a node into the log. `sender` is the hash of the sender's secret. The parser sets `digest`. */
export const Request = Schema.Struct({ ...Batch.fields, ...vouched, sender: TokenHash, by: Actor, digest })
export type Request = typeof Request.Type

/** `[index in the batch, reason]` for each refused action. */
const Refusals = Schema.Array(Schema.Tuple(Count, Schema.String.pipe(Schema.maxLength(reasonLengthMax)))).pipe(
  Schema.maxItems(actionsPerBatchMax)
)

/** The result of a batch, which event `seq` applied. `refusals` is null if the room no longer knows the result. */
export const Result = Schema.Struct({ number: Count, seq: Seq, refusals: Schema.NullOr(Refusals) })
export type Result = typeof Result.Type

export const Receipt = Schema.Struct({ sender: TokenHash, number: Count, digest, seq: Seq, refusals: Refusals })
export type Receipt = typeof Receipt.Type

export const Receipts = Schema.Struct({
  /** Oldest first. */
  kept: Schema.Array(Receipt).pipe(Schema.maxItems(receiptsMax)),
  /** Receipts for events up to this one may have been dropped. */
  forgottenUpTo: Seq
})
export type Receipts = typeof Receipts.Type
