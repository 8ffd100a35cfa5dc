/** The record of a deleted match, which every node keeps so that no copy of the match can return. */
import { Schema } from "effect"
import { Head } from "./Event.ts"
import { Count, RoomId } from "./Ids.ts"
import { optional } from "./Optional.ts"

/** One of the matches that have had a name. The seed is missing if its copy cannot be read. */
export const MatchRef = Schema.Struct({ room: RoomId, seed: optional(Schema.Int) })
export type MatchRef = typeof MatchRef.Type

export const Deletion = Schema.Struct({
  ...MatchRef.fields,
  /** Higher than that of every deletion that its host knew of. The lowest are forgotten first. */
  number: Count,
  /** Set if the name has become free. Its next room continues from this position. */
  end: optional(Head.pick("reign", "seq"))
})
export type Deletion = typeof Deletion.Type

/** Nodes compare one hash for each bucket of deletions. A bucket fits into one message. */
export const bucketCount = 64
export const perBucketMax = 2_048
