/** Where the game server meets `layers/peer/sleeping`, which a tab does without. */
import { Context, type Effect, Layer, type Scope } from "effect"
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

/** Null on a node whose rooms never sleep. */
export class SleepHooks extends Context.Tag("hostless/SleepHooks")<
  SleepHooks,
  ((host: Host) => Effect.Effect<Hooks, never, Scope.Scope>) | null
>() {}

export const noSleep: Layer.Layer<SleepHooks> = Layer.succeed(SleepHooks, null)
