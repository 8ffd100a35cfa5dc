/** A tab sends this to another tab when their link comes up, and whenever either of them starts or stops its engine. */
import { Schema } from "effect"
import { Count } from "./Ids.ts"
import { optional } from "./Optional.ts"

export const EngineRun = Schema.Struct({
  /** Counts the starts of the sender's engine. It is 0 while the sender is a light client. */
  run: Count,
  /** The receiver's run, as far as the sender knows. The engine's messages that follow are meant for that run. */
  seen: Count,
  /** See `Introduction`. */
  undoes: optional(Count)
})
export type EngineRun = typeof EngineRun.Type
