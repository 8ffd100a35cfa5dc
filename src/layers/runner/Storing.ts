/** A runner's dealings with its storage: each answer is learned and renews the lease, and an outage is told once. */
import { Effect } from "effect"
import { leaseMs, type Membership } from "../../core/standby/Membership.ts"
import type { Command, Registry } from "../../protocol/Registry.ts"
import { ClusterStorage, ClusterStorageError } from "../../services/ClusterStorage.ts"
import type { Measure } from "../cluster/ClusterMetrics.ts"
import { emptied, KnownRegistry } from "../cluster/KnownRegistry.ts"

const answerWithinMs = 2_000
const late = new ClusterStorageError({
  reason: "away",
  detail: `the storage has not answered within ${answerWithinMs / 1_000} s`
})

export type Storing = Effect.Effect.Success<ReturnType<typeof make>>

export const make = Effect.fnUntraced(function*(membership: Membership, nowMs: () => number, measure: Measure) {
  const storage = yield* ClusterStorage
  const known = yield* KnownRegistry
  let answeredAtMs = nowMs()
  let trouble: string | null = null

  const tell = (now: string | null) =>
    Effect.suspend(() => {
      const before = trouble
      if (now === null) answeredAtMs = nowMs()
      // Other questions were answered meanwhile.
      else if (nowMs() - answeredAtMs < leaseMs) return Effect.void
      trouble = now
      if ((before === null) === (now === null)) return Effect.void
      measure("storage", Number(now === null))
      return now === null
        ? Effect.logInfo("The storage answers again.")
        : Effect.logWarning(`No room can open or move: ${now}.`)
    })

  /** Null where the storage is away. One that refuses ends the runner. */
  const ask = <A>(question: Effect.Effect<A, ClusterStorageError>): Effect.Effect<A | null> =>
    Effect.matchEffect(Effect.timeoutFail(question, { duration: answerWithinMs, onTimeout: () => late }), {
      onSuccess: (answer) => Effect.as(tell(null), answer),
      onFailure: (error) => error.reason === "refused" ? Effect.die(error) : Effect.as(tell(error.detail), null)
    })

  /** Whether it has answered. */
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
