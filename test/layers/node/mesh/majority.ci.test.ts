/** With a majority, acknowledged play survives changes of members, late handovers and the loss of the Raft logs. */
import { Context, Effect } from "effect"
import { assert, describe } from "vitest"
import { GroupDisk } from "../../../../src/layers/consensus/group/RaftGroupStorageMemory.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import { GameServer } from "../../../../src/services/GameServer.ts"
import { slow } from "../../../setup/slow.ts"
import { inTime, unbroken } from "./checks.ts"
import {
  advance,
  agreedHost,
  type Cluster,
  idOf,
  lostOf,
  makeCluster,
  stateOf,
  statusOf,
  type TestNode
} from "./cluster.ts"

const modes = { quorum: { settings: { quorum: true, preempt: false } }, raft: { election: "raft" } } as const

const startInTurn = (cluster: Cluster, ns: ReadonlyArray<number>, bots = 0) =>
  Effect.forEach(ns, (n) => Effect.zipRight(cluster.start(n, { bots }), advance(500)))

const nothingLost = Effect.fnUntraced(function*(cluster: Cluster) {
  assert.isNotNull(yield* agreedHost(cluster.live()))
  for (const node of cluster.live()) assert.isEmpty(lostOf(node), `node ${node.n}`)
  yield* unbroken(cluster.live())
})

for (const [name, mode] of Object.entries(modes)) {
  const quickWith = (only: keyof typeof modes) => name === only ? inTime : slow(inTime)

  describe(name, () => {
    slow(inTime)(
      "a minority with an old list of members does not host when a member joins it",
      () =>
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
        })
    )

    quickWith("quorum")("newcomers do not vote before the match has reached them", () =>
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

    quickWith("raft")("a handover that succeeds after its timeout loses nothing", () =>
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

    slow(inTime)("two newcomers without a player do not replace a running match", () =>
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
  "a follower that has stopped hearing its host applies the delayed events as soon as they arrive",
  () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster(modes.raft)
      yield* startInTurn(cluster, [3, 2, 1])
      const [host, follower] = [cluster.node(3), cluster.node(1)]
      cluster.lan.network.stick(host.peerId, follower.peerId, 450)
      // A request for the missing events would not get through in time.
      yield* advance(440)
      cluster.lan.network.stick(follower.peerId, host.peerId, 200)
      assert.strictEqual(follower.standings.at(-1)!.role, "electing")
      const { seq } = yield* stateOf(host)
      yield* advance(30)
      assert.isAtLeast((yield* stateOf(follower)).seq, seq)
    })
)

inTime(
  "a host that has lost its log waits for a member that has just left, if no other can hold what was shown",
  () =>
    Effect.gen(function*() {
      const cluster = yield* makeCluster(modes.quorum)
      const writing = yield* Effect.makeLatch(true)
      const machines = new Map([1, 2, 3].map((n) => {
        const journal = new MemoryDisk({ write: n === 2 ? writing.await : Effect.void, sync: Effect.void })
        return [n, { journal, disk: new GroupDisk() }]
      }))
      for (const n of [3, 2, 1]) yield* Effect.zipRight(cluster.start(n, machines.get(n)), advance(500))
      const [host, behind, leaver] = [cluster.node(3), cluster.node(2), cluster.node(1)]
      // Node 2 still votes, but stores no more events.
      yield* writing.close
      yield* advance(500)
      yield* cluster.quit(leaver)
      yield* advance(100)
      const { clock } = host.views.at(-1)!.view
      const restart = (node: TestNode, journal = machines.get(node.n)!.journal) =>
        cluster.start(node.n, { ...machines.get(node.n), journal, acceptedBefore: node.standings.at(-1)!.reign! })
      yield* cluster.kill(host)
      yield* cluster.kill(behind)
      // Its pending write must not reach the disk.
      const stored = new MemoryDisk()
      for (const [name, file] of machines.get(2)!.journal.files) stored.files.set(name, structuredClone(file))
      yield* writing.open
      yield* advance(100)
      yield* restart(host, new MemoryDisk())
      yield* restart(behind, stored)
      yield* advance(1_500)
      assert.isBelow((yield* stateOf(cluster.node(2))).clock, clock - 10, "the match continued from an older log")
      assert.isEmpty(cluster.node(3).views)

      yield* restart(leaver)
      yield* advance(2_000)
      assert.isAtLeast(cluster.node(3).views[0]!.view.clock, clock)
      yield* nothingLost(cluster)
    })
)
