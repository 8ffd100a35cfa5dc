/**
 * The page URLs, with their player keys, of the nodes that the same user runs on this machine, shared or not. A page
 * served over loopback fails over to one of them when its own node dies. The list never comes from peers, and is empty
 * by default.
 */
import { Context, Effect } from "effect"

export class NearbyPages extends Context.Reference<NearbyPages>()("hostless/NearbyPages", {
  /** The URLs are keyed by node id. */
  defaultValue: (): Effect.Effect<ReadonlyMap<string, string>> => Effect.succeed(new Map())
}) {}
