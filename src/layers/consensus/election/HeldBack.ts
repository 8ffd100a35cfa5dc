/** Keeps a node from becoming the host while others may hold a newer match. */
import { Context, Effect } from "effect"
import { waitMs } from "../../../core/election/health/CutOff.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { PeerHealth } from "../../../services/network/FailureDetector.ts"
import { Stalls } from "../../../services/network/Stalls.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"

/** While this returns true, a node only listens for a host. It is asked on every step of the election. */
export class HeldBack extends Context.Reference<HeldBack>()("hostless/HeldBack", {
  defaultValue: (): (peers: ReadonlyMap<PeerId, PeerHealth>) => boolean => () => false
}) {}

/** No player is offered to continue without a node that has been silent for less than this. */
const choiceMs = 3_000

/**
 * Over the internet, a node that has slept for so long that its peers have dropped it needs seconds to link again. It
 * must not play alone meanwhile. Call `stalled` after each stall.
 */
export const waking = Effect.gen(function*() {
  const { abandonAfterMs, isInternet } = yield* ClusterConfig
  const { ranMs } = yield* Stalls
  const clock = yield* Effect.clock
  const sleptMs = (): number => clock.unsafeCurrentTimeMillis() - ranMs()
  let sleptBeforeMs = sleptMs()
  let last = { sleptMs: 0, untilMs: -Infinity }
  const wokeAfter = (ms: number): boolean => last.sleptMs >= ms && ranMs() < last.untilMs
  return {
    stalled: Effect.sync(() => {
      const ms = sleptMs() - sleptBeforeMs
      // A short stall does not erase the sleep before it.
      if (isInternet === true && ms >= choiceMs) {
        last = { sleptMs: Math.max(ms, wokeAfter(0) ? last.sleptMs : 0), untilMs: ranMs() + waitMs }
      }
      sleptBeforeMs = sleptMs()
    }),
    isRecent: (): boolean => wokeAfter(abandonAfterMs),
    /** Whether it has just slept for long enough that others may have chosen to continue without it. */
    mayBeReplaced: (): boolean => wokeAfter(choiceMs)
  }
})
