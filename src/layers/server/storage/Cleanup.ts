/** The hourly deletion of a cluster storage's expired rooms. */
import { Effect } from "effect"
import { keptDays, roomsPerCleanup } from "../../../protocol/JournalLimits.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"

const everyMs = 3_600_000
const retryAfterMs = 30_000

/** Starts at once. `batch` deletes up to `roomsPerCleanup` rooms, and returns how many. */
export const cleanUp = Effect.fnUntraced(function*(batch: Effect.Effect<number, ClusterStorageError>) {
  for (let rooms = 0, hasFailed = false;;) {
    const deleted = yield* Effect.either(batch)
    if (deleted._tag === "Left") {
      hasFailed = true
      yield* Effect.annotateLogs(Effect.logWarning("room cleanup failed"), { reason: deleted.left.detail })
      yield* Effect.sleep(retryAfterMs)
      continue
    }
    rooms += deleted.right
    if (deleted.right === roomsPerCleanup) continue
    if (hasFailed) yield* Effect.logInfo("room cleanup recovered")
    if (rooms > 0) yield* Effect.annotateLogs(Effect.logInfo("expired rooms deleted"), { rooms, idle_days: keptDays })
    rooms = 0
    hasFailed = false
    yield* Effect.sleep(everyMs)
  }
})
