/** Networks that drop large packets, so heartbeats arrive but events do not. */
import { Context, Effect, Stream } from "effect"
import { assert, describe } from "vitest"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { slow } from "../../../setup/slow.ts"
import { inTime, settledOn, unbroken } from "./checks.ts"
import { advance, agreedHost, type Cluster, idOf, makeCluster, stateOf, statusOf, type TestNode } from "./cluster.ts"
import { tallyOf } from "./tally.ts"

/** The payload of a 576-byte packet. */
const passingBytes = 524
const holeMs = 10_000

/** Every tick is larger than that. */
const game = tallyOf({ inputBytes: 600 })

type Ways = ReadonlyArray<readonly [from: number, to: number]>

const narrow = (cluster: Cluster, ways: Ways): void => {
  for (const [from, to] of ways) cluster.lan.network.narrow(idOf(from), idOf(to), passingBytes, holeMs)
}

const clockOf = (node: TestNode) => Effect.map(stateOf(node), ({ clock }) => clock)

/** The milliseconds until the node's clock advances. */
const untilItPlays = Effect.fnUntraced(function*(node: TestNode) {
  const before = yield* clockOf(node)
  for (let ms = 0; ms <= 60_000; ms += 50) {
    if ((yield* clockOf(node)) > before) return ms
    yield* advance(50)
  }
  return Infinity
})

const viaOf = (node: TestNode, other: number) =>
  Effect.map(
    Context.get(node.context, PeerLinks).peers,
    (peers) => peers.find((peer) => peer.peerId === idOf(other))?.via
  )

describe("when large packets are dropped", () => {
  inTime("a follower that gets no events reports it, and continues through a relay", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game })
      yield* cluster.startAll([1, 2, 3], { bots: 1 })
      const one = cluster.node(1)
      narrow(cluster, [[3, 1]])
      yield* advance(2_200)
      const own = yield* statusOf(one)
      assert.strictEqual(own.role, "stalled")
      assert.isAbove(own.behind!, 30)
      for (const n of [2, 3]) {
        const { peers } = yield* statusOf(cluster.node(n))
        const { behind, state } = peers.find(({ peerId }) => peerId === one.peerId)!
        assert.strictEqual(state, "stalled", `as node ${n} sees it`)
        assert.isAbove(behind!, 30)
      }
      assert.isBelow(yield* untilItPlays(one), 2_000)
      yield* advance(3_000)
      assert.deepStrictEqual(yield* viaOf(one, 3), [idOf(2)])
      yield* settledOn(cluster, 3)
      yield* advance(8_000)
      assert.deepStrictEqual(yield* viaOf(one, 3), [], "directly again, once that can be")
      yield* settledOn(cluster, 3)
      yield* unbroken([cluster.node(2)])
      // The peers whose handshakes failed.
      yield* unbroken([one, cluster.node(3)], true)
    }))

  for (const election of ["bully", "raft"] as const) {
    const define = election === "bully" ? inTime : slow(inTime)
    define(`a host whose events reach nobody is replaced (${election})`, () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster({ game, election })
        yield* cluster.startAll([1, 2, 3], { bots: 1 })
        yield* advance(4_000)
        const host = cluster.live().find(({ standings }) => standings.at(-1)!.role === "host")!
        const others = cluster.live().filter((node) => node !== host)
        narrow(cluster, others.map(({ n }) => [host.n, n] as const))
        yield* advance(100)
        for (const node of others) assert.isBelow(yield* untilItPlays(node), 5_000, `node ${node.n}`)
        yield* advance(2_000)
        const next = yield* agreedHost(others)
        assert.isTrue(next !== null && next !== host.peerId)
        const causes = others.flatMap(({ standings }) => standings.map(({ cause }) => cause))
        if (election === "bully") assert.notInclude(causes, "crash", "its machine is there")
        for (const node of others) assert.isBelow(yield* untilItPlays(node), 200, `node ${node.n}`)
        yield* advance(12_000)
        assert.notStrictEqual(yield* agreedHost(cluster.live()), null)
        for (const node of cluster.live()) assert.isBelow(yield* untilItPlays(node), 200, `node ${node.n}`)
        // Handshakes may have failed there too.
        yield* unbroken(others, null)
      }))
  }

  slow(inTime)("on all links, play resumes within 3 s after the fault ends", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game, backsOff: true })
      const all = [1, 2, 3]
      yield* cluster.startAll(all, { bots: 1 })
      const ways = all.flatMap((from) => all.filter((to) => to !== from).map((to) => [from, to] as const))
      narrow(cluster, ways)
      yield* advance(holeMs + 3_000)
      assert.notStrictEqual(yield* agreedHost(cluster.live()), null)
      for (const node of cluster.live()) assert.isBelow(yield* untilItPlays(node), 200, `node ${node.n}`)
      yield* advance(5_000)
      yield* settledOn(cluster, 3)
    }))

  slow(inTime)("a node that joins meanwhile plays through a relay", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster()
      yield* cluster.startAll([2, 3], { bots: 1 })
      narrow(cluster, [[3, 1]])
      const one = yield* cluster.start(1, { bots: 1 })
      yield* advance(4_000)
      yield* settledOn(cluster, 3)
      assert.deepStrictEqual(yield* viaOf(one, 3), [idOf(2)])
      yield* unbroken([cluster.node(2)])
      // Its direct handshake with the host timed out.
      yield* unbroken([one], true)
    }))

  slow(inTime)("the page learns that its node is stalled", () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster({ game })
      yield* cluster.startAll([1, 2], { bots: 1 })
      const told: Array<number | undefined> = []
      const { cluster: pictures } = Context.get(cluster.node(1).context, GameClient)
      yield* cluster.inside(
        cluster.node(1),
        Stream.runForEach(pictures, ({ behind }) => Effect.sync(() => void told.push(behind)))
      )
      narrow(cluster, [[2, 1]])
      yield* advance(2_200)
      assert.isAbove(told.at(-1)!, 30)
    }))
})
