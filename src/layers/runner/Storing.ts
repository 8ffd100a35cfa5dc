/**
 * A runner's access to the cluster storage. Each response updates the known registry and renews the lease; an outage is
 * logged once.
 */
import { Effect } from "effect"
import { leaseMs, type Membership } from "../../core/standby/Membership.ts"
import type { Command, Registry } from "../../protocol/Registry.ts"
import { ClusterStorage, ClusterStorageError } from "../../services/ClusterStorage.ts"
import type { Measure } from "../cluster/ClusterMetrics.ts"
import { emptied, KnownRegistry } from "../cluster/KnownRegistry.ts"

const answerWithinMs = 2_000
const late = new ClusterStorageError({
  reason: "away",
  detail: `the storage did not respond within ${answerWithinMs / 1_000} s`
})

export type Storing = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(function*(membership: Membership, nowMs: () => number, measure: Measure) {
  const storage = yield* ClusterStorage
  const known = yield* KnownRegistry
  let answeredAtMs = nowMs()
  let trouble: string | null = null

  const report = (now: string | null) =>
    Effect.suspend(() => {
      const before = trouble
      if (now === null) answeredAtMs = nowMs()
      // Other requests have succeeded recently, so this is not an outage yet.
      else if (nowMs() - answeredAtMs < leaseMs) return Effect.void
      trouble = now
      if ((before === null) === (now === null)) return Effect.void
      measure("storage", Number(now === null))
      return now === null
        ? Effect.logInfo("The cluster storage is reachable again.")
        : Effect.logWarning(`Rooms cannot open or move: ${now}.`)
    })

  /** Returns null if the storage is unreachable. A refusal stops the runner. */
  const ask = <A>(question: Effect.Effect<A, ClusterStorageError>): Effect.Effect<A | null> =>
    Effect.matchEffect(Effect.timeoutFail(question, { duration: answerWithinMs, onTimeout: () => late }), {
      onSuccess: (answer) => Effect.as(report(null), answer),
      onFailure: (error) => error.reason === "refused" ? Effect.die(error) : Effect.as(report(error.detail), null)
    })

  /** Returns whether the storage responded. */
  const learn = (question: Effect.Effect<Registry, ClusterStorageError>): Effect.Effect<boolean> =>
    Effect.suspend(() => {
      const [askedMs, before] = [nowMs(), known.now.version]
      return Effect.map(ask(question), (registry) => {
        if (registry === null) return false
        if (registry.version < before) throw emptied()
        known.learn(registry)
        membership.read(registry, askedMs)
        return true
      })
    })

  measure("storage", 1)
  return {
    ask,
    storage,
    trouble: () => trouble,
    read: learn(storage.registry),
    commit: (command: Command) => learn(storage.commit(command))
  }
})
