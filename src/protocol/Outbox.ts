/**
 * A room's effects that have not been handled yet. They are part of the room's state, so every later host finds them
 * (the transactional outbox pattern).
 */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { Count, Profile, RoomSecret, SeatId, Seq } from "./Ids.ts"
import { MatchEnd, RoomOptions } from "./Match.ts"
import { optional } from "./Optional.ts"
import { PlayerId, Stakes, Team } from "./Players.ts"

/** The hard limit. A room pauses well before it. */
export const pendingMax = 1_024
export const failureLengthMax = 256

/** 128 random bits that each epoch logs. Log positions repeat after a rollback or a recovery, but these do not. */
export const Salt = RoomSecret
export const salt = optional(Salt)

/** The salt, a hyphen and the effect's number. */
export const EffectKey = Schema.String.pipe(Schema.maxLength(64))

const participant = {
  seat: SeatId,
  id: Schema.NullOr(Account.fields.id),
  name: Profile.fields.name,
  bot: Schema.Boolean,
  /** Set if the game's queue has teams. */
  team: optional(Team)
}
const upTo = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(pendingMax))

export const MatchResult = Schema.Struct({
  /** The match's number within its room, from 1. */
  round: Count,
  options: Schema.NullOr(RoomOptions),
  ...MatchEnd.fields,
  /** Everybody who took part, in the order of their seats. `score` is null for a player without a standing. */
  players: upTo(Schema.Struct({ ...participant, score: Schema.NullOr(Schema.Number), left: Schema.Boolean }))
})
export type MatchResult = typeof MatchResult.Type

/** `seq` is the event that produced it, and `round` the match that was being played, or 0. */
const origin = { key: EffectKey, seq: Seq, round: Count }

export const Pending = Schema.Union(
  Schema.TaggedStruct("effect", { ...origin, effect: Schema.Unknown }),
  Schema.TaggedStruct("result", { ...origin, result: MatchResult, stakes: optional(Stakes) }),
  /** Asks for the records of the players whose match is about to begin. */
  Schema.TaggedStruct("load", origin)
)
export type Pending = typeof Pending.Type

export const Outbox = Schema.Struct({
  salt: Salt,
  /** The number of effects so far. */
  count: Count,
  /** Oldest first. */
  pending: upTo(Pending),
  /** The players who have left the running match. They are part of its result. */
  leavers: upTo(Schema.Struct({ ...participant, player: optional(PlayerId) }))
})
export type Outbox = typeof Outbox.Type

type Answer = { readonly ok: true; readonly value: unknown } | { readonly ok: false; readonly reason: string }

/** How an effect ended: with the handler's answer, or with the reason for which it failed for good. */
export const Settlement = Schema.Struct({
  key: EffectKey,
  // One struct, because `Validation` can only compile a union of structs that have a `_tag`.
  answer: Schema.Struct({
    ok: Schema.Boolean,
    value: optional(Schema.Unknown),
    reason: optional(Schema.String.pipe(Schema.maxLength(failureLengthMax)))
  }).pipe(Schema.filter((answer): answer is Answer => (answer.ok ? "value" : "reason") in answer))
})
export type Settlement = typeof Settlement.Type
