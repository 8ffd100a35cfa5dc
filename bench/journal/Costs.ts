/** The CPU cost of journalling many rooms. */
import { FileSystem } from "@effect/platform"
import { Effect, Layer } from "effect"
import * as JournalFiles from "../../src/layers/peer/journal/JournalFiles.ts"
import type { RoomId } from "../../src/protocol/Ids.ts"
import { CurrentGame } from "../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { Journal } from "../../src/services/storage/Journal.ts"
import { Gather } from "../../src/showcase/games/gather/Gather.ts"
import { history } from "../../src/tools/simulation/BotMatch.ts"
import { spentMs } from "../SideBySide.ts"

/** Appends precomputed events to a real disk at 60 Hz: 25 s of warm-up, then 20 s of measurement. */
export const manyRooms = Effect.fnUntraced(function*(rooms: number) {
  const directory = yield* Effect.orDie(
    (yield* FileSystem.FileSystem).makeTempDirectoryScoped({ prefix: "hostless-bench-" })
  )
  const played = [...history(Gather, 8, 2_700)]
  const names = Array.from({ length: rooms }, (_, at) => `room-${at}` as RoomId)
  return yield* Effect.gen(function*() {
    const journal = yield* Journal
    const beganMs = performance.now()
    let from = { ms: 0, spent: 0 }
    for (const [at, { event, state }] of played.entries()) {
      if (at === 1_500) from = { ms: performance.now(), spent: spentMs(process.pid) }
      for (const room of names) journal.append({ ...state, room }, event)
      yield* Effect.sleep(Math.max(1, beganMs + at * 1_000 / Gather.tickRate - performance.now()))
    }
    const share = (spentMs(process.pid) - from.spent) / (performance.now() - from.ms)
    return { [`the journal of ${rooms} rooms with 8 bots, % of a core`]: Math.round(1_000 * share) / 10 }
  }).pipe(
    Effect.provide(Layer.provide(JournalFiles.layer({ directory }), [ClusterConfig.layer(), CurrentGame.layer(Gather)]))
  )
}, Effect.scoped)
