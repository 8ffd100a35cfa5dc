import { Clock, Effect, Layer, Logger, LogLevel } from "effect"
import { assert, describe, it } from "vitest"
import { StorageHealth } from "../../src/core/standby/StorageHealth.ts"
import { ClusterStorage, ClusterStorageError } from "../../src/services/ClusterStorage.ts"
import * as VirtualTime from "../../src/simulation/time/VirtualTime.ts"
import { fleet, raftOf, settle, until } from "./fleet.ts"

describe("storage health", () => {
  it("does not let one kind of write hide the failure of another", () => {
    const health = new StorageHealth()
    for (let ms = 0; ms <= 1_000; ms += 100) {
      health.asked("commit")
      health.settled("commit")
      health.failed("commit", ms, ms, "denied")
      health.succeeded("append", ms, ms)
    }
    assert.deepEqual([health.problem("read"), health.problem("write")], [null, "denied"])
    health.succeeded("append", 3_000, 3_000)
    assert.isNull(health.problem("write"))
  })

  it("ignores a single lost request", () => {
    const health = new StorageHealth()
    health.succeeded("append", 500, 510)
    health.failed("commit", 0, 2_000, "late")
    assert.isNull(health.problem("write"))
  })

  it.each([
    ["fail", Effect.fail(new ClusterStorageError({ reason: "away", detail: "read-only" }))],
    ["hang", Effect.never]
  ])("of an idle runner shows within 5 s that writes %s, and that they work again", (_, fault) => {
    const lines: Array<string> = []
    const logger = Logger.map(Logger.logfmtLogger, (line) => void lines.push(line))
    let isBroken = false
    const breakable = Layer.effect(
      ClusterStorage,
      Effect.map(ClusterStorage, (storage): typeof storage => ({
        ...storage,
        append: (group, rows) => isBroken ? fault : storage.append(group, rows)
      }))
    )
    VirtualTime.runSync(
      Effect.gen(function*() {
        const runner = yield* (yield* fleet((peerId) => Layer.provide(breakable, raftOf(1)(peerId)))).runner()
        yield* settle([runner])
        for (isBroken of [true, false]) {
          const startMs = yield* Clock.currentTimeMillis
          yield* until(runner.status, ({ waitsFor }) => (waitsFor !== null) === isBroken)
          assert.isBelow((yield* Clock.currentTimeMillis) - startMs, 5_000)
          yield* Effect.sleep("10 seconds")
        }
      }).pipe(
        Effect.scoped,
        Effect.provide(Logger.replace(Logger.defaultLogger, logger)),
        Logger.withMinimumLogLevel(LogLevel.Info)
      )
    )
    assert.deepEqual(lines.flatMap((line) => /storage (\w+)".* access=write/.exec(line)?.[1] ?? []), [
      "problem",
      "recovered"
    ])
  })
})
