/**
 * A room's effects that have not been handled yet. They are part of the room's state, so every later host finds them
 * (the transactional outbox pattern).
 */
import { Schema } from "effect"
import { Count, RoomSecret, Seq } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { Stakes } from "./Players.ts"
import { participant, StoredResult } from "./Results.ts"

/** The hard limit. A room pauses well before it. */
export const pendingMax = 1_024
export const failureLengthMax = 256

/** 128 random bits that each epoch logs. Log positions repeat after a rollback or a recovery, but these do not. */
export const Salt = RoomSecret
export const salt = optional(Salt)

/** The salt, a hyphen and the effect's number. */
export const EffectKey = Schema.String.pipe(Schema.maxLength(64))

const upTo = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(pendingMax))

/** `seq` is the event that produced it, and `round` the match that was being played, or 0. */
const origin = { key: EffectKey, seq: Seq, round: Count }

export const Pending = Schema.Union(
  Schema.TaggedStruct("effect", { ...origin, effect: Schema.Unknown }),
  Schema.TaggedStruct("result", { ...origin, result: StoredResult, stakes: optional(Stakes) }),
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
  /** Empty once the room has an `edition`, and keeps its own `leavers`. */
  leavers: upTo(Schema.Struct(participant))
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
