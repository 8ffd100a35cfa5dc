/** Where the replica and the game server meet `layers/peer/port`, which a tab does without. */
import { Context, type Effect, Layer, type Scope } from "effect"
import type { DeletionSet } from "../../../core/replication/replica/DeletionSet.ts"
import type { PortHooks } from "./HostContext.ts"
import type { Host } from "./SleepHooks.ts"

export interface Backend {
  readonly deleted: Pick<DeletionSet, "digest" | "has">
  readonly start: (host: Host) => Effect.Effect<PortHooks, never, Scope.Scope>
}

/** Null on a node that answers no backend. */
export class BackendHooks extends Context.Tag("hostless/BackendHooks")<BackendHooks, Backend | null>() {}

export const noBackend: Layer.Layer<BackendHooks> = Layer.succeed(BackendHooks, null)
