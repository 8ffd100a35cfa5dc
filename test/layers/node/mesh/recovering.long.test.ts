/** Most members are gone for good, and a person decides to continue without them. */
import { Context, Effect, Logger } from "effect"
import { assert, describe } from "vitest"
import { Election } from "../../../../src/services/Election.ts"
import { inTime, settledOn, unbroken } from "./checks.ts"
import { advance, agreedHost, idOf, makeCluster, stateOf, statusOf, type TestNode } from "./cluster.ts"

const recover = (node: TestNode) => Context.get(node.context, Election).recover

for (const election of ["bully", "raft"] as const) {
  describe(`a cluster using ${election} that permanently loses two of four voters`, () => {
    const waiting = Effect.gen(function*() {
      const cluster = yield* makeCluster({ election, settings: { quorum: true } })
      yield* cluster.startAll([1, 2, 3, 4], { bots: 1 })
      const nodes = cluster.live()
      const host = yield* agreedHost(nodes)
      const [dead, other] = [nodes.find(({ peerId }) => peerId === host)!, nodes.find(({ peerId }) => peerId !== host)!]
      for (const node of [dead, other]) yield* cluster.kill(node)
      yield* advance(2_000)
      return cluster
    })

    inTime("waits, and continues from its own state when a person confirms", () =>
      Effect.gen(function*() {
        const cluster = yield* waiting
        const left = cluster.live()
        const before = yield* Effect.forEach(left, (node) => stateOf(node))
        yield* advance(5_000)
        for (const node of left) {
          const { role, waitsFor } = yield* statusOf(node)
          assert.strictEqual(role, "electing")
          assert.include(waitsFor ?? "", "node ", "it says for whom it waits")
        }
        assert.isTrue(yield* recover(left[0]!))
        yield* advance(3_000)
        yield* settledOn(cluster, left.find(({ peerId }) => peerId === left[0]!.standings.at(-1)!.reign!.host)!.n)
        const after = yield* stateOf(left[0]!)
        assert.strictEqual(after.seed, before[0]!.seed)
        assert.isAbove(after.clock, Math.max(...before.map(({ clock }) => clock)))
        assert.isFalse(yield* recover(left[0]!), "nobody is waited for")
        yield* unbroken(left)
      }))

    inTime(
      "admits restarted nodes, whichever node is asked and whatever they have played since",
      () =>
        Effect.gen(function*() {
          const cluster = yield* waiting
          const left = cluster.live()
          const { seed } = yield* stateOf(left[0]!)
          for (const n of [8, 9]) yield* cluster.start(n, { bots: 1 })
          yield* advance(10_000)
          for (const node of left) assert.strictEqual((yield* statusOf(node)).role, "electing")
          assert.isTrue(yield* recover(left[1]!))
          yield* advance(12_000)
          assert.isNotNull(yield* agreedHost(cluster.live()))
          for (const node of cluster.live()) assert.strictEqual((yield* stateOf(node)).seed, seed, `node ${node.n}`)
          const clocks = yield* Effect.forEach(
            cluster.live(),
            (node) => Effect.map(stateOf(node), ({ clock }) => clock)
          )
          assert.isBelow(Math.max(...clocks) - Math.min(...clocks), 5)
          yield* unbroken(left)
        })
    )
  })
}

inTime("a majority with too few intact logs logs how to continue, and the advice works", () => {
  const lines: Array<string> = []
  const logger = Logger.make(({ message }) => void lines.push(String(message)))
  return Effect.gen(function*() {
    const cluster = yield* makeCluster({ settings: { quorum: true } })
    yield* cluster.startAll([1, 2, 3, 4, 5], { bots: 1 })
    const before = yield* stateOf(cluster.node(1))
    const acceptedBefore = cluster.node(1).standings.at(-1)!.reign!
    for (const n of [3, 4, 5]) yield* cluster.kill(cluster.node(n))
    yield* advance(1_000)
    // They keep their identities, but have no journal.
    for (const n of [3, 4]) yield* cluster.start(n, { acceptedBefore })
    yield* advance(15_000)
    assert.deepStrictEqual(lines.filter((line) => line.includes("waiting for")), [
      `The game is waiting for ${idOf(5)}, because too many other members have lost their logs. `
      + `To continue anyway, stop 2 of the other nodes, run "hostless recover" here, and start them again.`
    ])

    const host = cluster.node(2)
    assert.strictEqual((yield* statusOf(host)).role, "host")
    // Node 1 has the only other intact log.
    for (const n of [1, 3]) yield* cluster.kill(cluster.node(n))
    yield* advance(3_000)
    assert.isTrue(yield* recover(host))
    yield* advance(3_000)
    for (const n of [1, 3]) yield* cluster.start(n, { acceptedBefore })
    yield* advance(5_000)
    assert.isNotNull(yield* agreedHost(cluster.live()))
    for (const node of cluster.live()) {
      const { clock, seed } = yield* stateOf(node)
      assert.strictEqual(seed, before.seed)
      assert.isAbove(clock, before.clock)
    }
  }).pipe(Effect.provide(Logger.replace(Logger.defaultLogger, logger)))
})

inTime("a newcomer says once why it cannot join a match that lacks its majority", () => {
  const lines: Array<string> = []
  const logger = Logger.make(({ message }) => void lines.push(String(message)))
  return Effect.gen(function*() {
    const cluster = yield* makeCluster({ election: "raft" })
    yield* cluster.startAll([1, 2, 3], { bots: 1 })
    for (const n of [2, 3]) yield* cluster.kill(cluster.node(n))
    yield* advance(1_000)
    yield* cluster.start(4)
    yield* advance(12_000)
    assert.lengthOf(lines.filter((line) => line.includes("lacks its majority")), 1)
    assert.isNull((yield* statusOf(cluster.node(4))).epoch)
  }).pipe(Effect.provide(Logger.replace(Logger.defaultLogger, logger)))
})
