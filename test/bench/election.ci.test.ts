import { Effect } from "effect"
import { assert, describe, it } from "vitest"
import { brokenIn, undoneBetween } from "../../bench/election/Outcome.ts"
import * as VirtualTime from "../../src/tools/simulation/time/VirtualTime.ts"
import { advance, agreedHost, makeCluster, statusOf } from "../layers/node/mesh/cluster.ts"

describe("the election benchmark's count of undone play", () => {
  it("leaves out clusters that merged at start-up, and is zero for silent hosts under Raft", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const cluster = yield* makeCluster({ election: "raft" })
      const statuses = Effect.suspend(() => Effect.forEach(cluster.live(), statusOf))
      // A node that is busy starting hears nobody, and founds a cluster of its own.
      yield* cluster.split([1], [2, 3])
      yield* cluster.startAll([1, 2, 3], { bots: 1 })
      yield* cluster.rejoin([1], [2, 3])
      yield* advance(4_000)
      const settled = yield* statuses
      assert.deepStrictEqual(settled.map(({ counters }) => counters.lossesTold), [1, 0, 0])

      for (let round = 0; round < 3; round++) {
        const peerId = yield* agreedHost(cluster.live())
        const host = cluster.live().find((node) => node.peerId === peerId)!
        yield* cluster.freeze(host)
        yield* advance(700)
        yield* cluster.thaw(host)
        yield* advance(1_000)
        assert.notStrictEqual(yield* agreedHost(cluster.live()), peerId)
      }
      assert.strictEqual(undoneBetween(settled, yield* statuses), 0)
    })))

  it("includes each new loss of a surviving node, which breaks Raft's promise", () => {
    const node = (peerId: string, lossesTold: number) => ({ peerId, counters: { lossesTold } })
    const undone = undoneBetween(
      [node("a", 1), node("b", 0), node("killed", 1)],
      [node("a", 2), node("b", 1), node("new", 1)]
    )
    assert.strictEqual(undone, 2)
    assert.deepStrictEqual(brokenIn({ election: "raft", undone, broken: [] }), ["play was undone 2 times"])
    assert.isEmpty(brokenIn({ election: "bully", undone, broken: [] }))
  })
})
