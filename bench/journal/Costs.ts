/** What a journal takes of a processor: that of real nodes with and without one, side by side; and of many rooms' alone. */
import { FileSystem } from "@effect/platform"
import { Effect, Layer } from "effect"
import { readdirSync, readFileSync } from "node:fs"
import { Gather } from "../../src/games/Gather.ts"
import * as JournalFiles from "../../src/layers/journal/JournalFiles.ts"
import * as BenchCluster from "../../src/programs/bench/BenchCluster.ts"
import * as Figures from "../../src/programs/bench/Figures.ts"
import type { RoomId } from "../../src/protocol/Ids.ts"
import { ClusterConfig } from "../../src/services/ClusterConfig.ts"
import { CurrentGame } from "../../src/services/CurrentGame.ts"
import { Journal } from "../../src/services/Journal.ts"
import { history } from "../../src/simulation/BotMatch.ts"

const pairs = 60
const pairMs = 500

/** Of all its threads, by Linux' scheduler. */
const spentMs = (pid: number): number =>
  readdirSync(`/proc/${pid}/task`).reduce(
    (sum, task) => sum + parseInt(readFileSync(`/proc/${pid}/task/${task}/schedstat`, "latin1")) / 1e6,
    0
  )

/** Three hosts with eight bots each run at the same time, the last with a journal. */
export const sideBySide = Effect.scoped(Effect.gen(function*() {
  const pids = yield* Effect.forEach([false, false, true], (keeps) =>
    BenchCluster.make(1, {
      command: ["play", "gather", "--headless", "--bots", "8"],
      more: (_, directory) => keeps ? ["--data-dir", directory] : [],
      isSettled: () => true,
      startedMs: 15_000
    }).pipe(Effect.tap(({ settle }) => settle), Effect.map(({ nodes }) => nodes()[0]!.child.pid!)), {
    concurrency: "unbounded"
  })
  const looks = yield* Effect.replicateEffect(Effect.delay(Effect.sync(() => pids.map(spentMs)), pairMs), pairs + 1)
  const spans = looks.slice(1).map((now, at) => now.map((ms, node) => ms - looks[at]![node]!))
  const median = (of: (span: ReadonlyArray<number>) => number) => Figures.distribution(spans.map(of), 2).p50
  return {
    "a host with 8 bots, ms of processor a tick": median(([a]) => a! / (pairMs * Gather.tickRate / 1_000)),
    "another one, over that (A/A)": median(([a, other]) => other! / a!),
    "one with a journal, over that (B/A)": median(([a, , b]) => b! / a!)
  }
}))

/** Events that were folded before are appended at 60 Hz, for 25 s unmeasured and then for 20 s, on a real disk. */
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
