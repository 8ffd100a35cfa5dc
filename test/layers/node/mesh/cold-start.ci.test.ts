/** Restarting after every node was down. */
import { Effect, Logger, LogLevel } from "effect"
import { assert, describe, it } from "vitest"
import * as Room from "../../../../src/core/room/Room.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { advance, agreedHost, lostOf, makeCluster, mistakes, stateOf } from "./cluster.ts"

/** Three nodes with one bot each. `down` kills a node and returns an effect that restarts it. */
const three = Effect.fnUntraced(function*(quorum: boolean) {
  const cluster = yield* makeCluster({ settings: { quorum } })
  const disks = [1, 2, 3].map(() => new MemoryDisk())
  for (const n of [1, 2, 3]) yield* cluster.start(n, { bots: 1, journal: disks[n - 1]! })
  yield* advance(4_000)
  const down = Effect.fnUntraced(function*(n: number) {
    const node = cluster.node(n)
    const journal = new MemoryDisk()
    for (const [name, file] of disks[n - 1]!.files) journal.files.set(name, { ...file, writes: [...file.writes] })
    const was = { state: yield* stateOf(node), account: [...node.accounts[0]!] }
    const start = cluster.start(n, { journal, acceptedBefore: node.standings.at(-1)!.reign! })
    yield* cluster.kill(node)
    return { ...was, start: Logger.withMinimumLogLevel(start, LogLevel.Warning) }
  })
  return { cluster, down }
})

describe("after all nodes were down", () => {
  it("the first node waits for the others, the newest log wins, and seats are kept for slow starters", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const { down } = yield* three(false)
      const stale = yield* down(3)
      yield* advance(500)
      const others = [yield* down(1), yield* down(2)]
      yield* advance(1_000)
      const first = yield* stale.start
      yield* advance(1_500)
      assert.isEmpty(first.views)
      for (const { start } of others) yield* start
      yield* advance(400)
      assert.isNotEmpty(first.views)
      yield* advance(15_000)
      for (const { account } of [stale, ...others]) assert.isEmpty(mistakes(account, yield* stateOf(first)))
    })))

  for (const [aheadMs, wins] of [[9_000, true], [200, false]] as const) {
    it(`a late log that is ${aheadMs} ms ahead ${wins ? "wins, and the losers are notified" : "yields"}`, () =>
      VirtualTime.runSync(Effect.gen(function*() {
        const { cluster, down } = yield* three(false)
        const stale = yield* down(1)
        yield* advance(aheadMs)
        const [late] = [yield* down(2), yield* down(3)]
        yield* advance(1_000)
        const first = yield* stale.start
        yield* advance(2_300)
        assert.isNotEmpty(first.views)
        yield* late.start
        yield* advance(4_000)
        assert.isNotNull(yield* agreedHost(cluster.live()))
        for (const node of cluster.live()) assert.equal(Room.contains(yield* stateOf(node), late.state), wins)
        assert.lengthOf(lostOf(first), wins ? 1 : 0)
      })))
  }

  it("a majority resumes without the last host, and keeps everything acknowledged (quorum)", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const { down } = yield* three(true)
      const all = [yield* down(1), yield* down(2), yield* down(3)]
      yield* advance(1_000)
      const first = yield* all[0]!.start
      yield* advance(4_000)
      assert.isEmpty(first.views)
      yield* all[1]!.start
      yield* advance(1_500)
      assert.isNotEmpty(first.views)
      for (const { account } of all) assert.isEmpty(mistakes(account, yield* stateOf(first)))
    })))
})
