/** Where the game server meets `layers/sleeping`, which a tab does without. */
import { Context, type Effect, type Scope } from "effect"
import type { Hooks, HostContext } from "./HostContext.ts"
import type { IsSure } from "./Hosting.ts"
import type { Ordering } from "./Ordering.ts"
import type { Syncing } from "./Syncing.ts"

export interface Host {
  readonly context: HostContext
  readonly ordering: Ordering
  readonly syncing: Syncing
  /** Takes the host's lock. */
  readonly alone: <A>(effect: Effect.Effect<A>) => Effect.Effect<A>
  /** False after a stall, until the election has checked that this node still hosts. */
  readonly isSure: IsSure
}

export class SleepHooks extends Context.Reference<SleepHooks>()("hostless/SleepHooks", {
  defaultValue: (): ((host: Host) => Effect.Effect<Hooks, never, Scope.Scope>) | null => null
}) {}
