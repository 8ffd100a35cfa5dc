/** Where the replica and the game server meet `layers/port`, which a tab does without. */
import { Context, type Effect, type Scope } from "effect"
import type { DeletionSet } from "../../../core/replication/replica/DeletionSet.ts"
import type { PortHooks } from "./HostContext.ts"
import type { Host } from "./SleepHooks.ts"

export interface Backend {
  readonly deleted: Pick<DeletionSet, "digest" | "has">
  readonly start: (host: Host) => Effect.Effect<PortHooks, never, Scope.Scope>
}

export class BackendHooks extends Context.Reference<BackendHooks>()("hostless/BackendHooks", {
  defaultValue: (): Backend | null => null
}) {}
