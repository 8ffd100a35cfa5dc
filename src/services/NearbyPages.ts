/**
 * The pages of the nodes that this node's user runs on this machine, shared or not, each with its key to play with. A page on loopback
 * goes on there when its own node dies. No peer's word counts for it. By default none are known.
 */
import { Context, Effect } from "effect"

export class NearbyPages extends Context.Reference<NearbyPages>()("hostless/NearbyPages", {
  /** By their nodes' ids. */
  defaultValue: (): Effect.Effect<ReadonlyMap<string, string>> => Effect.succeed(new Map())
}) {}
