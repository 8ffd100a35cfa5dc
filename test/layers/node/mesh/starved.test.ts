/** CPU-starved nodes, which run for only a few milliseconds at a time. */
import { Effect, Random } from "effect"
import { assert, describe } from "vitest"
import { inTime, unbroken } from "./checks.ts"
import { advance, agreedHost, type Cluster, idOf, makeCluster, statusOf, type TestNode } from "./cluster.ts"

const runMs = 10

/** Repeatedly pauses a node until the scope closes, usually for 0.1 s and sometimes for 0.5 s. */
const starve = (cluster: Cluster, node: TestNode) =>
  Effect.forkScoped(Effect.forever(Effect.gen(function*() {
    yield* cluster.freeze(node)
    yield* advance(90 + 400 * (yield* Random.next) * (yield* Random.next))
    yield* cluster.thaw(node)
    yield* advance(runMs)
  })))

describe("overloaded machines", () => {
  inTime("keep their host if all are overloaded", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2, 3])
      for (const node of cluster.live()) yield* starve(cluster, node)
      yield* advance(1_000)
      const before = yield* statusOf(cluster.node(1))
      yield* advance(12_000)
      const { clock, epoch, tooSlow } = yield* statusOf(cluster.node(1))
      assert.strictEqual(epoch, before.epoch)
      assert.isAbove(clock, before.clock + 15, "they play")
      assert.sameMembers([...tooSlow], ["node 1", "node 2", "node 3"])
    }))

  inTime("do not host while others are healthy, and are reported to them", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2, 3])
      yield* starve(cluster, cluster.node(3))
      yield* advance(16_000)
      assert.strictEqual(yield* agreedHost([cluster.node(1), cluster.node(2)]), idOf(2))
      assert.deepStrictEqual((yield* statusOf(cluster.node(1))).tooSlow, ["node 3"])
      yield* unbroken(cluster.live())
    }))
})
