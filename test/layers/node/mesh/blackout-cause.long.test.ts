/** What a replay says about the change of host after a restart. */
import { Context, Effect, Logger, LogLevel } from "effect"
import { assert, describe, it } from "vitest"
import { marksOf } from "../../../../src/core/diagnosis/replay/Marks.ts"
import { idOf } from "../../../../src/layers/peer/journal/Disk.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import { Journal } from "../../../../src/services/storage/Journal.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { advance, makeCluster, stateOf } from "./cluster.ts"
import { tallyOf } from "./tally.ts"

const game = tallyOf()

/** Kills the nodes, restarts them `gapMs` apart, and returns the changes of host in node 1's replay since. */
const causesAfter = (order: ReadonlyArray<number>, gapMs: number, quorum: boolean) =>
  VirtualTime.runSync(
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game, settings: { quorum } })
      const disks = [1, 2, 3].map(() => new MemoryDisk())
      for (const n of [1, 2, 3]) yield* cluster.start(n, { bots: 1, journal: disks[n - 1]! })
      yield* advance(3_000)
      const before = yield* stateOf(cluster.node(1))
      const starts = order.map((n) => {
        const journal = new MemoryDisk()
        for (const [name, file] of disks[n - 1]!.files) journal.files.set(name, { ...file, writes: [...file.writes] })
        return cluster.start(n, { journal, acceptedBefore: cluster.node(n).standings.at(-1)!.reign! })
      })
      for (const n of order) yield* cluster.kill(cluster.node(n))
      yield* advance(1_000)
      for (const start of starts) yield* Effect.zipRight(start, advance(gapMs))
      yield* advance(3_000)
      const segments = yield* Context.get(cluster.node(1).context as Context.Context<Journal>, Journal).read(
        idOf(before)
      )
      return [...marksOf(game, { segments })].flatMap((mark) =>
        mark !== null && mark.who === "" && mark.clock >= before.clock ? [mark.kind] : []
      )
    }).pipe(Logger.withMinimumLogLevel(LogLevel.Error))
  )

describe("a replay", () => {
  for (
    const [order, gapMs, quorum] of [[[1, 2, 3], 0, false], [[1, 2, 3], 900, false], [[2, 1, 3], 900, true]] as const
  ) {
    it(`marks a blackout as a restart: nodes ${order} return ${gapMs} ms apart, quorum ${quorum}`, () => {
      const causes = causesAfter(order, gapMs, quorum)
      assert.strictEqual(causes[0], "start")
      assert.notInclude(causes.slice(1), "start")
    })
  }

  it("does not mark the restart of the host alone as a blackout", () => {
    const causes = causesAfter([3], 0, false)
    assert.strictEqual(causes[0], "crash")
    assert.notInclude(causes, "start")
  })
})
