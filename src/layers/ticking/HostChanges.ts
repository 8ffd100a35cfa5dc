/** Checks a notice's claim that nothing was lost, which `Interregna` bases on one room of one node. */
import { Effect, Option } from "effect"
import { isLossless } from "../../core/replica/Continuity.ts"
import type { ReignChange } from "../../core/replica/ReignHistory.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { equals, type Reign } from "../../protocol/Reign.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { Election } from "../../services/Election.ts"
import { FailureDetector } from "../../services/FailureDetector.ts"
import * as Monotonic from "../../services/Monotonic.ts"

const rememberedMax = 8
/** A node that failed this long before the last tick may still have been the only other one to hold a tick. */
const recentMs = 100

/** `losses` counts the losses that this node has reported. */
export const checking = Effect.fnUntraced(function*(losses: () => number) {
  const [election, clock] = [yield* Election, yield* Effect.clock]
  const detector = Option.getOrNull(yield* Effect.serviceOption(FailureDetector))
  const { quorum } = Option.getOrElse(yield* Effect.serviceOption(ClusterConfig), () => ClusterConfig.defaults)
  const nowMs = (): number => Monotonic.nowMs(clock)
  let reigns: ReadonlyArray<{ readonly reign: Reign; readonly losses: number }> = []
  let failures: ReadonlyArray<{ readonly peerId: PeerId; readonly atMs: number }> = []

  yield* election.watch(({ reign, role }) =>
    Effect.sync(() => {
      if (reign === null || role === "electing" || equals(reign, reigns.at(-1)?.reign ?? null)) return
      reigns = [...reigns, { reign, losses: losses() }].slice(-rememberedMax)
    })
  )
  yield* detector?.watch((change) =>
    Effect.sync(() => {
      if (change._tag !== "down" && change._tag !== "suspected") return
      failures = [...failures, { peerId: change.peerId, atMs: nowMs() }].slice(-rememberedMax)
    })
  ) ?? Effect.void

  return (change: ReignChange): ReignChange => {
    const at = reigns.findLastIndex(({ reign }) => equals(reign, change.from))
    const [from = null, to] = [reigns[at]?.reign, reigns.at(-1)?.reign]
    const sinceMs = nowMs() - (change.interregnumMs ?? 0) - recentMs
    const hasOtherFailure = failures.some(({ atMs, peerId }) => atMs >= sinceMs && peerId !== from?.host)
    const nothingLost = change.nothingLost && to !== undefined && reigns[at + 1]?.losses === losses()
      && isLossless({ cause: change.cause, from, to, hasQuorum: quorum, hasOtherFailure })
    return { ...change, nothingLost }
  }
})
