/**
 * Moderation actions and the resulting room state. Both are part of the room's log, so they survive a change of host
 * and reach every node.
 */
import { Schema } from "effect"
import { Profile, SeatId, Seq, TokenHash } from "./Ids.ts"

/** The number of removed players that a room's state hash covers. Stored hashes depend on it. Older ones become `BarredEarlier`. */
export const barredMax = 64
/** The same for those who may not even watch. */
export const bannedMax = 1_024
/** Beyond it, the oldest is forgotten. A snapshot has a size limit, and these take up to 70 KB of it. */
export const barredEarlierMax = 4_096
export const barredEarlierDigits = 16
/** Equal to the maximum number of seats in a room. */
const mutedMax = 256

const on = { on: Schema.Boolean }
const ofSeat = { seat: SeatId }

/**
 * A moderation action.
 * - `lock`: no new seats are given out, but players can return to their own.
 * - `mute`: the player's inputs are ignored.
 * - `rename`: changes the player's name.
 * - `remove`: the seat is removed and its player is banned from the room.
 * - `close`: ends the room.
 */
export const Measure = Schema.Union(
  Schema.TaggedStruct("lock", on),
  Schema.TaggedStruct("mute", { ...ofSeat, ...on }),
  Schema.TaggedStruct("rename", { ...ofSeat, name: Profile.fields.name }),
  Schema.TaggedStruct("remove", ofSeat),
  Schema.TaggedStruct("close", {})
)
export type Measure = typeof Measure.Type
export type MeasureOf<T extends Measure["_tag"]> = Extract<Measure, { readonly _tag: T }>

/** The latest moderation action, as shown to players. `name` is the affected player's name before the action. */
export const Told = Schema.Struct({
  seq: Seq,
  measure: Measure,
  name: Schema.NullOr(Profile.fields.name)
})
export type Told = typeof Told.Type

/** The first digits of the hashes that a room's other lists of bans have dropped, oldest first. They still get no seat. */
export const BarredEarlier = Schema.Array(Schema.String.pipe(Schema.length(barredEarlierDigits))).pipe(
  Schema.maxItems(barredEarlierMax)
)

export const Moderation = Schema.Struct({
  /** The hash of the moderator's secret. */
  moderator: TokenHash,
  isLocked: Schema.Boolean,
  muted: Schema.Array(SeatId).pipe(Schema.maxItems(mutedMax)),
  barred: Schema.Array(TokenHash).pipe(Schema.maxItems(barredMax)),
  last: Schema.NullOr(Told)
})
export type Moderation = typeof Moderation.Type

/** The part of the moderation state that clients see. */
export const ModerationView = Moderation.pick("isLocked", "muted", "last")
export type ModerationView = typeof ModerationView.Type
