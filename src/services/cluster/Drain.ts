/** Moves the rooms off a runner before it shuts down. */
import { Context, type Effect } from "effect"

export interface DrainService {
  /**
   * Starts moving this runner's rooms to other runners of the same version. If there are none, the rooms finish here.
   * Returns immediately; `sharding.isDrained` in the status reports completion. Only a restart cancels draining.
   */
  readonly begin: Effect.Effect<void>
}

export class Drain extends Context.Tag("hostless/Drain")<Drain, DrainService>() {}
