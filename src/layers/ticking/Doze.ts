/** Lets an idle host sleep through the ticks that all its rooms skip, and counts those ticks afterwards. */
import { Effect } from "effect"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

export class Doze {
  private settle: (() => void) | null = null

  constructor(private readonly context: HostContext) {}

  /** Sleeps until a tick has to be checked, or the host's lock is taken. Returns null if there is no tick to sleep through. */
  begin(mine: Hosting): Effect.Effect<unknown> | null {
    const { nowMs, periodMs, sequencer: { idle }, store } = this.context
    if (idle?.isResting?.() !== true) return null
    const states = store.ids().map((room) => store.get(room)!.state)
    const ticks = Math.min(...states.map((state) => idle.skippable(state)))
    if (ticks < 1 || ticks === Infinity) return null
    const ended = Effect.unsafeMakeLatch(false)
    this.settle = () => {
      const passed = Math.max(0, Math.min(ticks, Math.ceil((nowMs() - mine.nextTickAt) / periodMs)))
      for (const state of states) idle.skip(state, passed)
      mine.nextTickAt += passed * periodMs
      ended.unsafeOpen()
    }
    return Effect.map(Effect.timeoutOption(ended.await, mine.nextTickAt + ticks * periodMs - nowMs()), this.end)
  }

  /** One of this node's players has a request. */
  stir(): void {
    this.end()
    this.context.activity?.stir()
  }

  /** Brings the rooms' counts up to date. The sync retries cause that as soon as the node speeds up. */
  readonly end = (): void => {
    const { settle } = this
    this.settle = null
    settle?.()
  }
}
