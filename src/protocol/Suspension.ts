/** The record of a room whose rules have failed. It waits at its last good state until other rules can continue it. */
import { Schema } from "effect"
import { Clock, Count, SeatId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { pendingMax, Settlement } from "./Outbox.ts"
import { bytesUpTo } from "./PlainData.ts"

export const recordingBytesMax = 256 * 1024

export const ruleLengthMax = 64

const Text = Schema.String.pipe(Schema.maxLength(ruleLengthMax))
const Seats = Schema.Array(SeatId).pipe(Schema.maxItems(256))

export const Cause = Schema.Struct({
  /** The name of the rule that failed. */
  rule: Text,
  /** Set if the rule did not return: the revision of the rules, which must not run in this room again. */
  loopsIn: optional(Text),
  /** The failure and the play before it. See `core/host/recording/Stored.ts`. */
  recording: optional(bytesUpTo(recordingBytesMax))
})
export type Cause = typeof Cause.Type

/** Names one attempt at a room's match, so that a delayed request cannot affect the next. */
export const Attempt = Schema.Struct({ seed: Schema.Int, restarts: Count })
export type Attempt = typeof Attempt.Type

export const Suspension = Schema.Struct({
  ...Cause.fields,
  /** When it began, in milliseconds since 1970 and in ticks. */
  atMs: Count,
  clock: Clock,
  /** The seats that were away then. The rules hear of later changes when the room resumes. */
  absent: Seats,
  /** The seats that have been given up since. */
  leavers: Seats,
  /** The effects that have been handled since, for `onAnswer`. */
  answers: Schema.Array(Schema.Struct({ effect: Schema.Unknown, answer: Settlement.fields.answer })).pipe(
    Schema.maxItems(pendingMax)
  )
})
export type Suspension = typeof Suspension.Type
