/** What a node reports to its clients about its version of the game, and its part in a change of the rules. */
import { Schema } from "effect"
import { Count } from "./Ids.ts"
import { optional } from "./Optional.ts"

export const Deploy = Schema.Struct({
  /** The node's own version of the game. */
  version: Count,
  /** The version that the cluster runs, if the node knows it. */
  inForce: optional(Count),
  /** Set while the node serves no room, because other rules are in force. */
  lacksRules: optional(Schema.Literal(true)),
  /** The highest version that has been taken back. */
  undone: optional(Count)
})
export type Deploy = typeof Deploy.Type
