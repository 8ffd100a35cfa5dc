/** A light client's copy of the match, as it is sent and stored. Only an engine decodes its `body`. */
import { Schema } from "effect"
import { Count } from "./Ids.ts"
import { MatchPosition } from "./MatchPosition.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"
import { Reign } from "./Reign.ts"
import { RulesId } from "./RulesId.ts"

export const checkpointFormat = 1
export const checkpointBytesMax = 32 * 1024 * 1024
export const partBytesMax = 16 * 1024

export const CheckpointHeader = Schema.Struct({
  format: Schema.Int,
  /** The reign that the sender had accepted. No room has a newer one. */
  reign: Reign,
  /** The sender's rules. Each room names its own. */
  rules: RulesId,
  position: MatchPosition,
  /** The body's size and CRC-32C. */
  bytes: Schema.Int.pipe(Schema.between(1, checkpointBytesMax)),
  sum: Count
})
export type CheckpointHeader = typeof CheckpointHeader.Type

export const Checkpoint = Schema.Struct({ ...CheckpointHeader.fields, body: bytesUpTo(checkpointBytesMax) })
export type Checkpoint = typeof Checkpoint.Type

/** A replica sends a body in order. Only the first part has the header. */
export const CheckpointPart = Schema.TaggedStruct("part", {
  header: Schema.NullOr(CheckpointHeader),
  bytes: bytesUpTo(partBytesMax),
  /** Asks for `received`. */
  asks: optional(Schema.Literal(true))
})
export type CheckpointPart = typeof CheckpointPart.Type

/** `subscribe` is always answered with a checkpoint, even if nothing has changed since the last one. */
export const CheckpointMessage = Schema.Union(
  Schema.TaggedStruct("subscribe", {}),
  Schema.TaggedStruct("received", {}),
  Schema.TaggedStruct("unsubscribe", {}),
  CheckpointPart
)
export type CheckpointMessage = typeof CheckpointMessage.Type
