/** The condition of a node. Clients need these schemas without the rest of the status and the journal. */
import { Schema } from "effect"

/**
 * A peer's state.
 * - `up`: it is playing with this node.
 * - `suspect`: it has stopped responding.
 * - `stalled`: it responds but is not receiving its host's events.
 * - `waiting`: it responds but has no host, or a different host from this node.
 * - `down`: its link has closed.
 */
export const NodeState = Schema.Literal("up", "suspect", "stalled", "waiting", "down")
export type NodeState = typeof NodeState.Type

/**
 * A node's own problem: the journal's disk is `slow`, the journal has `stopped`, or the node's state
 * `differed` from the host's.
 */
export const Trouble = Schema.Struct({
  what: Schema.Literal("slow", "stopped", "differed"),
  /** A message for the operator. */
  detail: Schema.String
})
export type Trouble = typeof Trouble.Type
