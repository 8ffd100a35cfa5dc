/** What a room and a node record about their rules. See `docs/architecture/updates.md`. */
import { Schema } from "effect"
import { bodyBytesMax } from "./Frame.ts"
import { Count } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { bytesUpTo } from "./PlainData.ts"

export const RulesId = Schema.Struct({
  version: Count,
  /** The oldest version that these rules have migrations for, or else their own. */
  oldest: Count,
  /** The hash of their schemas. Missing for a room of an earlier release. */
  shape: optional(Count),
  /** The hash of their code and its imports. Missing unless hostless has loaded or built them. */
  fingerprint: optional(Schema.String.pipe(Schema.maxLength(64)))
})
export type RulesId = typeof RulesId.Type

/** The state is still that of these rules, because those in force have been unable to take it since `atMs`. */
export const Stranded = Schema.Struct({ rules: RulesId, atMs: Count })

export const undoPointsMax = 3

export const Undo = Schema.Struct({
  /** The version that opened the room, or 0 if that is unknown. */
  bornIn: Count,
  /** Set from an undo until the next migration: the version that was undone. */
  undone: optional(Count),
  /** The deflated snapshots from before the latest migrations, oldest first. `size` is their length when inflated. */
  points: Schema.Array(Schema.Struct({
    version: Count,
    size: Schema.Int.pipe(Schema.between(0, bodyBytesMax)),
    bytes: bytesUpTo(bodyBytesMax)
  })).pipe(Schema.maxItems(undoPointsMax))
})
export type Undo = typeof Undo.Type
