/** How a node is asked for the failures whose recordings it keeps, and what it answers. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { Count, RoomId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { RecordedFailure } from "./Recording.ts"

export const FailureQuery = Schema.Struct({
  room: optional(RoomId),
  /** An account that has had a seat in the room, or has asked for one. */
  account: optional(Account.fields.id),
  /** The answer then includes the recording. */
  key: optional(Schema.String),
  /** Deletes the failures that it finds. */
  deletes: optional(Schema.Boolean)
})
export type FailureQuery = typeof FailureQuery.Type

export const SavedFailure = Schema.Struct({
  /** Names the error. It is the same on all nodes. */
  key: Schema.String,
  room: RoomId,
  ...RecordedFailure.omit("event").fields,
  atMs: Count,
  /** How often this node has met the error itself, in any room. */
  count: Count,
  /** The latest other rooms in which this node has met it. */
  alsoIn: optional(Schema.Array(RoomId)),
  /** Missing if it was not asked for, or cannot be sent. */
  recording: optional(Schema.Uint8ArrayFromSelf)
})
export type SavedFailure = typeof SavedFailure.Type
