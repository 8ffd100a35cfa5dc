/** With a majority, acknowledged play survives changes of members, late handovers and the loss of the Raft logs. */
import { Context, Effect } from "effect"
import { assert, describe } from "vitest"
import { MemoryDisk } from "../../src/layers/journal/JournalMemory.ts"
import { GameServer } from "../../src/services/GameServer.ts"
import { inTime, unbroken } from "./checks.ts"
import { advance, agreedHost, type Cluster, idOf, lostOf, makeCluster, stateOf, statusOf } from "./cluster.ts"

const modes = { quorum: { settings: { quorum: true, preempt: false } }, raft: { election: "raft" } } as const

const startInTurn = (cluster: Cluster, ns: ReadonlyArray<number>, bots = 0) =>
  Effect.forEach(ns, (n) => Effect.zipRight(cluster.start(n, { bots }), advance(500)))

const nothingLost = Effect.fnUntraced(function*(cluster: Cluster) {
  assert.isNotNull(yield* agreedHost(cluster.live()))
  for (const node of cluster.live()) assert.isEmpty(lostOf(node), `node ${node.n}`)
  yield* unbroken(cluster.live())
})

for (const [name, mode] of Object.entries(modes)) {
  describe(name, () => {
    inTime("a minority with an old list of members does not host when a member joins it", () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster(mode)
        yield* startInTurn(cluster, [7, 6], 1)
        yield* startInTurn(cluster, [3, 1, 2])
        yield* cluster.split([1, 2], [3, 4, 5, 6, 7])
        yield* advance(1_500)
        yield* startInTurn(cluster, [4, 5])
        yield* cluster.split([6], [3, 4, 5, 7])
        yield* cluster.rejoin([6], [1, 2])
        yield* advance(1_500)
        for (const n of [1, 2, 6]) assert.strictEqual((yield* statusOf(cluster.node(n))).role, "electing")
        yield* cluster.rejoin([1, 2, 6], [3, 4, 5, 7])
        yield* advance(2_500)
        yield* nothingLost(cluster)
      }))

    inTime("newcomers do not vote before the match has reached them", () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster(mode)
        yield* startInTurn(cluster, [3], 1)
        // Their answers to the host's sync are held back, so they get no snapshot.
        const { network } = cluster.lan
        network.onDelivery = ({ bytes, from, kind, to }) => {
          if (kind === "frame" && Buffer.from(bytes).includes("sync-request")) network.stick(to, from, 200)
          for (const node of cluster.live()) {
            const isMember = cluster.node(3).standings.at(-1)?.reign?.members.includes(node.peerId) === true
            if (isMember && node.views.length === 0) early.add(node.n)
          }
        }
        const early = new Set<number>()
        yield* startInTurn(cluster, [1, 2])
        yield* cluster.split([3], [1, 2])
        yield* advance(1_500)
        yield* cluster.rejoin([3], [1, 2])
        yield* advance(4_000)
        assert.isEmpty(early)
        yield* nothingLost(cluster)
      }))

    inTime("a handover that succeeds after its timeout loses nothing", () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster(mode)
        yield* startInTurn(cluster, [2, 1, 3], 1)
        cluster.lan.network.stick(idOf(3), idOf(2), 470)
        assert.isTrue(yield* Context.get(cluster.node(2).context, GameServer).handOver!(idOf(3)))
        const offered = yield* stateOf(cluster.node(2))
        yield* advance(465)
        cluster.lan.network.stick(idOf(2), idOf(3), 120)
        yield* advance(1_500)
        const { lineage } = yield* stateOf(cluster.node(2))
        assert.strictEqual(lineage.find(({ seq }) => seq > offered.lineage.at(-1)!.seq)!.seq, offered.seq + 1)
        for (const node of cluster.live()) {
          assert.isEmpty(
            node.views.filter(({ epoch, view }) => epoch === offered.reign.epoch && view.seq > offered.seq)
          )
        }
        yield* nothingLost(cluster)
      }))

    inTime("two newcomers without a player do not replace a running match", () =>
      Effect.gen(function*() {
        const cluster = yield* makeCluster(mode)
        yield* cluster.split([1], [2, 3])
        yield* startInTurn(cluster, [1], 1)
        yield* startInTurn(cluster, [3, 2])
        const { seed } = yield* stateOf(cluster.node(1))
        yield* cluster.rejoin([1], [2, 3])
        yield* advance(4_000)
        for (const node of cluster.live()) assert.strictEqual((yield* stateOf(node)).seed, seed)
      }))
  })
}

inTime(
  "nodes that kept their identities and journals, but no Raft log, wait for a majority and lose nothing",
  () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster(modes.quorum)
      const journals = [0, 1, 2, 3].map(() => new MemoryDisk())
      for (const n of [1, 2, 3]) {
        yield* Effect.zipRight(cluster.start(n, { bots: 1, journal: journals[n]! }), advance(500))
      }
      yield* cluster.split([3], [1, 2])
      yield* advance(1_000)
      const before = cluster.live()
      const { clock } = cluster.node(2).views.at(-1)!.view
      for (const node of before) {
        yield* cluster.kill(node)
      }
      yield* cluster.rejoin([3], [1, 2])
      const restart = (n: number) =>
        cluster.start(n, { journal: journals[n]!, acceptedBefore: before[n - 1]!.standings.at(-1)!.reign! })
      yield* advance(100)
      yield* restart(3)
      yield* advance(3_000)
      assert.strictEqual((yield* statusOf(cluster.node(3))).role, "electing")
      for (const n of [2, 1]) {
        yield* restart(n)
        yield* advance(2_000)
        assert.isNotNull(yield* agreedHost(cluster.live()))
        assert.isAtLeast(cluster.node(n).views[0]!.view.clock, clock)
        assert.lengthOf((yield* statusOf(cluster.node(n))).election.voters, 3)
      }
    })
)
