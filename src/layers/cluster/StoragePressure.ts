/** Warns before the Raft storage has to evict unfinished rooms, and reports it when it has. */
import { Effect } from "effect"
import type { Store } from "../../core/cluster/Store.ts"

const lookEveryMs = 5_000
const warnEveryMs = 3_600_000

const remedy = "Delete rooms, or move to PostgreSQL with \"hostless backup --stop\" and \"hostless restore\"."
const nearlyFull = "Unfinished rooms take over 24 MB of the embedded storage. " +
  `At 32 MB, the oldest ones that have no lifetime are evicted. ${remedy}`

/** Returns the function to call after writes. It returns the line to log, if any. */
export const make = (nowMs: () => number): (store: Store) => Effect.Effect<void> | null => {
  let lookedAtMs = -Infinity
  let warnedAtMs = -Infinity
  return (store) => {
    const rooms = store.evicted
    if (rooms > 0) {
      store.evicted = 0
      const line = Effect.logError(`The embedded storage is full, and has evicted unfinished rooms. ${remedy}`)
      return Effect.annotateLogs(line, { rooms })
    }
    if (nowMs() - lookedAtMs < lookEveryMs || nowMs() - warnedAtMs < warnEveryMs) return null
    lookedAtMs = nowMs()
    if (!store.isNearlyFull()) return null
    warnedAtMs = lookedAtMs
    return Effect.logWarning(nearlyFull)
  }
}
