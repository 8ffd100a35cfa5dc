import { Effect } from "effect"
import { assert, describe } from "vitest"
import { slow } from "../../../setup/slow.ts"
import { inTime, settledOn, unbroken } from "./checks.ts"
import { advance, agreedHost, idOf, lostOf, makeCluster, setbacks, stateOf, statusOf } from "./cluster.ts"

const settings = { quorum: true }

describe("with a quorum", () => {
  slow(inTime)("nodes that start together have one host, and play", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings })
      yield* cluster.startAll([2, 1, 3], { bots: 1 })
      yield* settledOn(cluster, 3)
      yield* unbroken(cluster.live())
    }))

  slow(inTime)("when one of two nodes dies, the other waits and shows nothing new", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings })
      yield* cluster.startAll([1, 2], { bots: 1 })
      yield* cluster.kill(cluster.node(2))
      yield* advance(200)
      const { clock } = cluster.node(1).views.at(-1)!.view
      yield* advance(2_000)
      const { role, waitsFor } = yield* statusOf(cluster.node(1))
      assert.deepStrictEqual([role, waitsFor], ["electing", "node 2"])
      assert.strictEqual(cluster.node(1).views.at(-1)!.view.clock, clock)
      yield* unbroken(cluster.live())
    }))

  slow(inTime)("when the host of three nodes dies, the other two continue", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings })
      yield* cluster.startAll([1, 2, 3], { bots: 1 })
      yield* cluster.kill(cluster.node(3))
      yield* advance(300)
      yield* settledOn(cluster, 2)
      yield* unbroken(cluster.live())
    }))

  inTime("a host in the minority stops, and loses nothing when it comes back", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings: { ...settings, preempt: false } })
      yield* cluster.startAll([5, 4, 3, 2, 1], { bots: 1 })
      const few = [4, 5]
      const many = [1, 2, 3]
      yield* cluster.split(few, many)
      yield* advance(1_500)
      const elected = yield* agreedHost(many.map(cluster.node))
      assert.include(many.map(idOf), elected)
      assert.strictEqual((yield* statusOf(cluster.node(5))).role, "electing")
      const stopped = (yield* stateOf(cluster.node(5))).clock
      yield* advance(1_000)
      assert.strictEqual((yield* stateOf(cluster.node(5))).clock, stopped)
      yield* cluster.rejoin(few, many)
      yield* advance(2_500)
      yield* settledOn(cluster, many.find((n) => idOf(n) === elected)!)
      for (const node of cluster.live()) assert.isEmpty(lostOf(node), `node ${node.n}`)
      yield* unbroken(cluster.live())
    }))

  inTime("a tick is shown to any client only once a majority holds it", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings: { ...settings, preempt: false } })
      yield* cluster.startAll([5, 4, 3, 2, 1], { bots: 1 })
      // The host and one follower can keep ordering briefly, but no client may see it.
      yield* cluster.split([4, 5], [1, 2, 3])
      yield* advance(150)
      const held = (yield* stateOf(cluster.node(1))).seq
      for (const n of [4, 5]) assert.isAtMost(cluster.node(n).views.at(-1)!.view.seq, held)
      assert.isAbove((yield* stateOf(cluster.node(5))).seq, held)
    }))

  inTime("new nodes become members one at a time, without disturbing play", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings: { ...settings, preempt: false } })
      yield* cluster.startAll([5, 4, 3], { bots: 1 })
      const before = (yield* stateOf(cluster.node(3))).clock
      for (const n of [1, 2]) yield* cluster.start(n, { bots: 1 })
      yield* advance(2_000)
      yield* settledOn(cluster, 5)
      assert.lengthOf(cluster.node(1).standings.at(-1)!.reign!.members, 5)
      assert.isAtLeast((yield* stateOf(cluster.node(3))).clock - before, 42, "2.2 s are 44 ticks")
      // Now three of five may die.
      for (const n of [5, 4]) yield* cluster.kill(cluster.node(n))
      yield* advance(1_000)
      yield* settledOn(cluster, 3)
      yield* unbroken(cluster.live())
    }))

  slow(inTime)("a node that quits stops being a member, so the last one continues alone", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings })
      yield* cluster.startAll([1, 2, 3], { bots: 1 })
      for (const n of [3, 2]) {
        yield* cluster.quit(cluster.node(n))
        yield* advance(1_000)
      }
      yield* settledOn(cluster, 1)
      yield* unbroken(cluster.live())
    }))

  inTime(
    "if all members have lost their state, they continue from a new node's",
    () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster({ settings, latencyMs: 20 })
        yield* cluster.startAll([2, 3], { bots: 1 })
        const joiner = yield* cluster.start(1, { bots: 1 })
        while (joiner.views.length < 3) yield* advance(1)
        const { reign } = cluster.node(3).standings.at(-1)!
        assert.deepStrictEqual(reign!.members, [2, 3].map(idOf))
        const { clock } = yield* stateOf(joiner)
        for (const n of [2, 3]) yield* cluster.kill(cluster.node(n))
        yield* advance(100)
        for (const n of [2, 3]) yield* cluster.start(n, { bots: 1, acceptedBefore: reign! })
        yield* advance(3_000)
        yield* settledOn(cluster, 3)
        assert.isAtLeast((yield* stateOf(joiner)).clock, clock)
        assert.isEmpty(lostOf(joiner))
      })
  )

  inTime("a non-member does not count towards a majority", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings })
      yield* cluster.startAll([1, 2, 3], { bots: 1 })
      for (const n of [3, 2]) yield* cluster.kill(cluster.node(n))
      yield* cluster.start(4)
      yield* advance(3_000)
      for (const node of cluster.live()) assert.strictEqual((yield* statusOf(node)).role, "electing")
    }))

  slow(inTime)(
    "nothing shown to a client is ever rolled back, under any crashes and cuts",
    () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster({ settings: { ...settings, preempt: false } })
        yield* cluster.startAll([1, 2, 3, 4, 5], { bots: 1 })
        const sides: ReadonlyArray<readonly [ReadonlyArray<number>, ReadonlyArray<number>]> = [
          [[5], [1, 2, 3, 4]],
          [[4, 5], [1, 2, 3]],
          [[3, 4], [1, 2, 5]],
          [[1, 2], [3, 4, 5]]
        ]
        for (const [few, many] of sides) {
          yield* cluster.split(few, many)
          yield* advance(900)
          yield* cluster.rejoin(few, many)
          yield* advance(1_100)
        }
        assert.isNotNull(yield* agreedHost(cluster.live()))
        for (const node of cluster.live()) {
          assert.deepStrictEqual(setbacks(node.views), [], `node ${node.n}`)
          assert.isEmpty(lostOf(node), `node ${node.n}`)
        }
        yield* unbroken(cluster.live())
      })
  )
})
