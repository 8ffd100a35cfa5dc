/** Lets a host without followers, or an idle tab, sleep through the ticks that visit no room, and counts them afterwards. */
import { Effect } from "effect"
import { checkEveryMs } from "../../../core/host/sequencer/IdleRooms.ts"
import type { HostContext } from "./HostContext.ts"
import type { Hosting } from "./Hosting.ts"

export class Doze {
  private settle: (() => void) | null = null

  constructor(private readonly context: HostContext) {}

  /** Sleeps until a tick has to be checked, or the host's lock is taken. Returns null if there is no tick to sleep through. */
  begin(hosting: Hosting): Effect.Effect<unknown> | null {
    const { nowMs, periodMs, sequencer: { idle } } = this.context
    const isIdle = idle?.isResting?.() ?? (idle !== null && hosting.followers.size === 0)
    const schedule = isIdle ? this.context.schedule() : null
    const ticks = Math.min(schedule?.emptyTicks ?? 0, Math.floor(checkEveryMs / periodMs))
    if (schedule === null || ticks < 1) return null
    const ended = Effect.unsafeMakeLatch(false)
    this.settle = () => {
      const passed = Math.max(0, Math.min(ticks, Math.ceil((nowMs() - hosting.nextTickAt) / periodMs)))
      schedule.pass(passed)
      hosting.nextTickAt += passed * periodMs
      ended.unsafeOpen()
    }
    return Effect.map(Effect.timeoutOption(ended.await, hosting.nextTickAt + ticks * periodMs - nowMs()), this.end)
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
