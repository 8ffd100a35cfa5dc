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
  let untilMs = -Infinity
  return {
    stalled: Effect.sync(() => {
      if (isInternet === true && sleptMs() - sleptBeforeMs >= abandonAfterMs) untilMs = ranMs() + waitMs
      sleptBeforeMs = sleptMs()
    }),
    isRecent: (): boolean => ranMs() < untilMs
  }
})
