/** The orders of a page that need the rooms' state. A light client sends them to a replica. */
import { Schema } from "effect"
import { Count, PeerId, RoomId, TokenHash } from "./Ids.ts"
import { Measure } from "./Moderation.ts"
import { optional } from "./Optional.ts"
import { SeatClaims } from "./Party.ts"

/** The `Moderator` value of the tab that gives the order. */
const moderator = Schema.NullOr(TokenHash)

export const RecordingRequest = Schema.Struct({
  room: RoomId,
  key: optional(Schema.String.pipe(Schema.maxLength(1_024)))
})

/** Each can be repeated without harm. */
export const RoomOrder = Schema.Union(
  Schema.TaggedStruct("moderate", { moderator, room: RoomId, measure: Measure }),
  /** Frees a removed member's seats: those that it has claimed, or without `seats` those at its node. */
  Schema.TaggedStruct("vacate", { moderator, member: PeerId, seats: optional(SeatClaims) }),
  Schema.TaggedStruct("recordings", RecordingRequest.fields),
  Schema.TaggedStruct("recording", RecordingRequest.fields)
)
export type RoomOrder = typeof RoomOrder.Type

/** An answer is fetched in pieces, because a recording may be larger than a message and would hold up the views. */
export const pieceBytesMax = 32 * 1024
export const answerBytesMax = 64 * 1024 * 1024

/** The first call with an `id` starts the order, and each asks for the answer from byte `offset` on. */
export const OrderCall = Schema.Struct({ id: Count, order: RoomOrder, offset: Count })

/** The pieces of the result as JSON, or of the reason for the failure. */
export const AnswerPiece = Schema.Struct({
  isDone: Schema.Boolean,
  totalBytes: Count.pipe(Schema.lessThanOrEqualTo(answerBytesMax)),
  bytes: Schema.Uint8ArrayFromSelf
})
