/** The background work on a node's sleeping rooms. */
import { Effect, Schedule } from "effect"
import { checkEveryMs } from "../../core/host/Expiry.ts"
import { bucketCount } from "../../protocol/Sleeper.ts"
import { errand, every, organ } from "../../services/node/Organs.ts"
import { saveEveryMs } from "./IndexFiles.ts"
import type { SleepStore } from "./SleepStore.ts"

const verifyAfterMs = 10_000
const verifyEveryMs = 100
const repairEveryMs = 2_000

const saveIndex = Effect.fnUntraced(function*({ saveIndex }: SleepStore) {
  for (let reported = "";; yield* Effect.sleep(saveEveryMs)) {
    const result = yield* Effect.either(saveIndex)
    if (result._tag === "Right" || reported === (reported = result.left.detail)) continue
    yield* Effect.annotateLogs(Effect.logWarning("cannot save the index of sleeping rooms"), { reason: reported })
  }
})

/** Slowly reads the files that start-up has skipped, so that damage is found while other copies still exist. */
const verify = Effect.fnUntraced(function*({ index, isVerified, read }: SleepStore) {
  for (let bucket = 0; bucket < bucketCount; bucket++) {
    for (const { room } of index.entriesIn(bucket).filter((entry) => !isVerified(entry))) {
      yield* Effect.catchAll(
        Effect.delay(read(room), verifyEveryMs),
        ({ detail }) => Effect.annotateLogs(Effect.logWarning("cannot read a sleeping room"), { room, reason: detail })
      )
    }
  }
})

/** Returns a function that checks whether any read has found damage since its last call. */
const newDamage = ({ index: { damaged } }: SleepStore): () => boolean => {
  let known = new Set(damaged)
  return () => {
    const isNew = [...damaged].some((room) => !known.has(room))
    known = new Set(damaged)
    return isNew
  }
}

export const start = Effect.fnUntraced(function*(stored: SleepStore, isStored: boolean, repair: Effect.Effect<void>) {
  yield* organ("removal of ended rooms", Effect.repeat(Effect.ignore(stored.tidy), Schedule.spaced(checkEveryMs)))
  if (!isStored) return
  yield* organ("repair of sleeping rooms", every(repairEveryMs, Effect.when(repair, newDamage(stored))))
  yield* organ("index of sleeping rooms", saveIndex(stored))
  yield* errand("check of sleeping rooms", Effect.delay(verify(stored), verifyAfterMs))
})
