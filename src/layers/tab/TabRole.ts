/** Starts and stops a tab's engine, which makes the tab a replica or a light client. */
import { Context, type Effect, type Layer } from "effect"
import type { Sessions } from "../../services/clients/Sessions.ts"
import type { Watch } from "../../services/node/Watch.ts"
import type { TabEngine } from "./TabEngines.ts"

export type EngineServices =
  | Layer.Layer.Success<ReturnType<TabEngine>>
  | Sessions

/** Peers see a replica from the end of `starting` to the end of `stopping`, in which a host hands over. */
export type Phase = "light" | "starting" | "replica" | "stopping"

export interface EngineStart {
  /** Replaces the time for which the engine listens for a host before it continues its stored match. */
  readonly listenMs?: number | undefined
}

export class TabRole extends Context.Tag("hostless/tab/TabRole")<TabRole, {
  readonly phase: () => Phase
  /** Reports the phase at once, and then every change. */
  readonly watch: Watch<Phase>
  /** `start` and `stop` return at once and are idempotent. The last call counts, once a change under way has finished. */
  readonly start: (options?: EngineStart) => void
  readonly stop: () => void
  /** The engine's services in the phase `replica`, and otherwise null. */
  readonly engine: () => Context.Context<EngineServices> | null
  /** Loads the engine's code, and returns whether that has succeeded. */
  readonly preload: Effect.Effect<boolean>
  /** Why the last attempt to load the code failed, or null. A tab that should start stays light and keeps trying. */
  readonly loadFailure: () => string | null
}>() {}
