/** Networks on which some nodes cannot reach each other, though a third reaches both. */
import { Context, Effect } from "effect"
import { assert, describe } from "vitest"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { inTime, settledOn, unbroken } from "./checks.ts"
import { advance, idOf, makeCluster, setbacks, stateOf, statusOf, type TestNode } from "./cluster.ts"

/** The relays of a node's link to another, or null if there is no link. */
const viaOf = (node: TestNode, other: number) =>
  Effect.map(
    Context.get(node.context, PeerLinks).peers,
    (peers) => peers.find((peer) => peer.peerId === idOf(other))?.via ?? null
  )

const lastInputOf = (node: TestNode, of: TestNode) =>
  Effect.map(
    stateOf(node),
    (state) => state.seats.filter((seat) => seat.node === of.peerId).map((seat) => seat.lastInput)
  )

describe("a node that can reach the host only through another", () => {
  inTime("plays through that relay", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.split([1], [3])
      yield* cluster.startAll([2, 3], { bots: 1 })
      const one = yield* cluster.start(1, { bots: 1 })
      yield* advance(3_000)
      assert.deepStrictEqual(yield* viaOf(one, 3), [idOf(2)])
      assert.deepStrictEqual(yield* viaOf(cluster.node(3), 1), [idOf(2)])
      yield* settledOn(cluster, 3)
      const [before] = yield* lastInputOf(cluster.node(3), one)
      yield* advance(500)
      const [after] = yield* lastInputOf(cluster.node(3), one)
      assert.isAbove(after!, before!, "its inputs reach the host")
      yield* unbroken(cluster.live())
    }))

  inTime("does not depose the host, even with the highest id", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ settings: { preempt: false } })
      yield* cluster.split([3], [2])
      yield* cluster.startAll([1, 2], { bots: 1 })
      const { reign } = cluster.node(1).standings.at(-1)!
      const three = yield* cluster.start(3, { bots: 1 })
      yield* advance(3_000)
      assert.deepStrictEqual(yield* viaOf(three, 2), [idOf(1)])
      yield* settledOn(cluster, 2)
      assert.strictEqual(cluster.node(1).standings.at(-1)!.reign!.epoch, reign!.epoch)
    }))

  inTime(
    "keeps playing when its cable to the host breaks, and returns to a direct link when it can",
    () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster()
        yield* cluster.startAll([1, 2, 3], { bots: 1 })
        yield* cluster.split([1], [3])
        yield* advance(3_000)
        assert.deepStrictEqual(yield* viaOf(cluster.node(1), 3), [idOf(2)])
        yield* settledOn(cluster, 3)
        yield* cluster.rejoin([1], [3])
        yield* advance(6_000)
        assert.deepStrictEqual(yield* viaOf(cluster.node(1), 3), [])
        assert.deepStrictEqual(yield* viaOf(cluster.node(3), 1), [])
        yield* settledOn(cluster, 3)
        for (const node of cluster.live()) assert.deepStrictEqual(setbacks(node.views), [], `node ${node.n}`)
      })
  )

  inTime("switches to another relay when its relay dies", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.split([1], [4])
      yield* cluster.startAll([2, 3, 4], { bots: 1 })
      const one = yield* cluster.start(1, { bots: 1 })
      yield* advance(3_000)
      const [first] = (yield* viaOf(one, 4))!
      const carrier = cluster.live().find((node) => node.peerId === first)!
      yield* cluster.kill(carrier)
      yield* advance(3_000)
      const [second] = (yield* viaOf(one, 4))!
      assert.isTrue(second !== first && second !== undefined)
      yield* settledOn(cluster, 4)
      yield* unbroken(cluster.live())
    }))

  inTime("is heard on any link, even if only one side considered the last one lost", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([1, 2, 3], { bots: 1 })
      yield* advance(3_000)
      // Node 3 never receives its goodbye, so it only sees the link being reopened.
      yield* cluster.split([1], [3])
      yield* Context.get(cluster.node(1).context, PeerLinks).reach(idOf(3), [idOf(2)])
      for (let elapsedMs = 0; elapsedMs < 1_500; elapsedMs += 50) {
        yield* advance(50)
        const peers = yield* Effect.forEach(
          cluster.live(),
          (node) => Effect.map(statusOf(node), (status) => status.peers)
        )
        assert.isEmpty(
          peers.flat().filter(({ state }) => state !== "up"),
          `after ${elapsedMs} ms`
        )
      }
      assert.deepStrictEqual(yield* viaOf(cluster.node(3), 1), [idOf(2)])
      yield* unbroken(cluster.live())
    }))

  inTime("also says goodbye through the relay", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.split([1], [3])
      yield* cluster.startAll([2, 3], { bots: 1 })
      const one = yield* cluster.start(1, { bots: 1 })
      yield* advance(3_000)
      assert.deepStrictEqual(yield* viaOf(cluster.node(3), 1), [idOf(2)])
      const ends: Array<string> = []
      yield* Context.get(cluster.node(3).context, PeerLinks).watch((change) =>
        Effect.sync(() => {
          if (change._tag === "down") ends.push(change.reason)
        })
      )
      yield* cluster.quit(one)
      yield* advance(500)
      assert.deepStrictEqual(ends, ["left"])
    }))

  inTime("follows the next host when the unreachable one dies", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.split([1], [3])
      yield* cluster.startAll([2, 3], { bots: 1 })
      yield* cluster.start(1, { bots: 1 })
      yield* advance(3_000)
      yield* cluster.kill(cluster.node(3))
      yield* advance(1_500)
      yield* settledOn(cluster, 2)
      yield* unbroken(cluster.live())
    }))
})
