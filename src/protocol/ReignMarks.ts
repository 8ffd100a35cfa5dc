/**
 * A server that starts from a copy of its storage repeats epochs, so a room's lineage can look the same after other play.
 * These marks tell the two apart (see `core/room/Nonces`).
 */
import { Schema } from "effect"
import { Count } from "./Ids.ts"
import { lineageShownMax } from "./View.ts"

export const ReignMarks = Schema.Struct({
  seed: Schema.Int,
  /** `[hash of the reign, first event, clock, nonce or 0]` for each entry of the view's lineage. */
  marks: Schema.Array(Schema.Tuple(Count, Count, Count, Count)).pipe(Schema.maxItems(lineageShownMax))
})
export type ReignMarks = typeof ReignMarks.Type
