/**
 * The election is blocked while it stores a reign. If the disk hangs, the inputs that pile up describe a cluster that
 * no longer exists: acting on a host's death seconds ago would depose the host that has replaced it since.
 */
import { Effect } from "effect"
import type { Input } from "../../core/bully/State.ts"
import { equals, type Reign } from "../../protocol/Reign.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import type { HealthChange } from "../../services/FailureDetector.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"

export const make = Effect.gen(function*() {
  const { coordinatorMs } = yield* ClusterConfig
  const identity = yield* NodeIdentity
  const clock = yield* Effect.clock
  let storing: Reign | null = null
  let hasChanged = false
  let isBehind = false

  return {
    note: (change: HealthChange): void => {
      if (change._tag === "reported") hasChanged ||= change.reign !== null && !equals(change.reign, storing)
      else if (change._tag === "down") hasChanged ||= change.peerId === storing?.host && change.reason !== "renewed"
    },
    /**
     * Stores the reign. Returns false if that was slow and, meanwhile, its host went or a peer moved to another reign; slowness alone is not enough,
     * or a node with a slow disk could never host. A node that cannot store a reign must stop, because it would forget
     * its promise after a restart.
     */
    store: Effect.fnUntraced(function*(reign: Reign) {
      const startNanos = clock.unsafeCurrentTimeNanos()
      ;[storing, hasChanged] = [reign, false]
      yield* Effect.orDie(identity.accept(reign))
      isBehind = hasChanged && Number(clock.unsafeCurrentTimeNanos() - startNanos) / 1e6 > coordinatorMs
      return !isBehind
    }),
    /** Whether to apply an input. Until `caught-up`, messages and timeouts are dropped; peers repeat what matters. */
    admits: ({ _tag }: Input): boolean => {
      if (_tag === "caught-up") isBehind = false
      return !isBehind || (_tag !== "received" && _tag !== "timer" && _tag !== "recover")
    }
  }
})
