/** The main thread of the tab in which this node runs. All of the node's traffic passes through it. */
import { Context, Effect } from "effect"

export interface PageThreadService {
  /** Returns once the thread has handled a message. Unlike its timers, messages are not throttled in a hidden tab. */
  readonly echo: Effect.Effect<void>
  /** Measures the thread's speed (see `core/tab/Speed.ts`). */
  readonly isSlow: Effect.Effect<boolean>
}

/** The default is for a node that does not run in a tab. */
export class PageThread extends Context.Reference<PageThread>()("hostless/PageThread", {
  defaultValue: (): PageThreadService => ({ echo: Effect.void, isSlow: Effect.succeed(false) })
}) {}
