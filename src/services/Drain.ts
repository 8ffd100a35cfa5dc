/** How a runner is emptied before it ends. */
import { Context, type Effect } from "effect"

export interface DrainService {
  /**
   * From now on its rooms move to other runners of its version; where there are none, they finish here. Returns at once:
   * `sharding.isDrained` of its status tells when it is done. Only a restart takes it back.
   */
  readonly begin: Effect.Effect<void>
}

export class Drain extends Context.Tag("hostless/Drain")<Drain, DrainService>() {}
