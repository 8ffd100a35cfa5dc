/**
 * Nodes restart with their identities and journals but without a Raft log, which is all that a `--quorum` node stored
 * before 0.4.0. `test/compat/groups.compat.ts` opens the real data of such nodes.
 */
import { Context, Effect } from "effect"
import { assert } from "vitest"
import { source } from "../../../../src/core/data/Random.ts"
import { GroupDisk } from "../../../../src/layers/consensus/group/RaftGroupStorageMemory.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import { type Epoch, GroupId } from "../../../../src/protocol/Ids.ts"
import type { Reign } from "../../../../src/protocol/Reign.ts"
import type { RaftGroupStorageService } from "../../../../src/services/consensus/RaftGroupStorage.ts"
import { Election } from "../../../../src/services/Election.ts"
import type { ClusterSettings } from "../../../../src/services/node/ClusterConfig.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { slow } from "../../../setup/slow.ts"
import { seedsOr } from "../../../setup/soak.ts"
import { inTime } from "./checks.ts"
import { advance, agreedHost, idOf, lostOf, makeCluster, stateOf, statusOf } from "./cluster.ts"

/** A disk on which creating a Raft log takes time. */
class SlowDisk extends GroupDisk {
  constructor(public beginMs: number) {
    super()
  }

  override open(): RaftGroupStorageService {
    const storage = super.open()
    return { ...storage, begin: (...args) => Effect.delay(storage.begin(...args), this.beginMs) }
  }
}

/** A cluster whose first `count` nodes play, and whose machines keep only an identity and a journal. */
const playing = Effect.fnUntraced(function*(count: number, settings: Partial<ClusterSettings> = {}) {
  const cluster = yield* makeCluster({ settings: { quorum: true, preempt: false, ...settings } })
  const journals = new Map([1, 2, 3].map((n) => [n, new MemoryDisk()]))
  const stored = new Map<number, Reign>()
  let shown: { readonly seed: number; readonly clock: number } | null = null
  const start = (n: number, more: { readonly bots?: number; readonly disk?: GroupDisk } = {}) =>
    cluster.start(n, { ...more, journal: journals.get(n)!, ...(stored.has(n) && { acceptedBefore: stored.get(n)! }) })
  for (const n of [3, 2, 1].slice(0, count)) yield* Effect.zipRight(start(n, { bots: 1 }), advance(500))

  const kill = Effect.fnUntraced(function*(...ns: ReadonlyArray<number>) {
    for (const n of ns) {
      const node = cluster.node(n)
      const reign = node.standings.at(-1)?.reign
      const clock = node.views.at(-1)?.view.clock ?? 0
      if (reign != null) stored.set(n, reign)
      if (clock > (shown?.clock ?? 0)) shown = { seed: (yield* stateOf(node)).seed, clock }
      yield* cluster.kill(node)
    }
    yield* advance(100)
  })

  /** Checks that the live nodes continue everything that was shown, above the epochs that they stored. */
  const continues = Effect.gen(function*() {
    assert.isNotNull(yield* agreedHost(cluster.live()))
    for (const node of cluster.live()) {
      const { clock, reign, seed } = yield* stateOf(node)
      assert.strictEqual(seed, shown!.seed)
      assert.isAbove(clock, shown!.clock)
      if (node.accounts.length === 0) assert.isAtLeast(node.views[0]!.view.clock, shown!.clock)
      for (const { n } of cluster.live()) assert.isAbove(reign.epoch, stored.get(n)?.epoch ?? 0)
      assert.isEmpty(lostOf(node))
    }
  })
  return { cluster, continues, kill, start, stored }
})

/** Node 3, the host, dies a second before the others. */
const withUnequalLogs = Effect.tap(
  playing(3),
  ({ kill }) => Effect.all([kill(3), advance(1_000), kill(1, 2)])
)

inTime("all return with unequal logs", () =>
  Effect.gen(function*() {
    const { continues, start } = yield* withUnequalLogs
    for (const n of [1, 2, 3]) yield* start(n)
    yield* advance(2_000)
    yield* continues
  }))

inTime("a member that returns after a recovery reports the play that only it had", () =>
  Effect.gen(function*() {
    const { cluster, start } = yield* withUnequalLogs
    const survivor = yield* start(3)
    yield* advance(1_000)
    assert.isTrue(yield* Context.get(survivor.context, Election).recover)
    yield* advance(500)
    const returned = yield* start(2)
    yield* advance(1_500)
    assert.isNotNull(yield* agreedHost(cluster.live()))
    assert.lengthOf(lostOf(returned), 1)
  }))

slow(inTime)("all return, and each needs seconds to create a Raft log", () =>
  Effect.gen(function*() {
    const { continues, start } = yield* withUnequalLogs
    for (const [n, beginMs] of [[1, 5_000], [2, 500], [3, 7_000]] as const) {
      yield* start(n, { disk: new SlowDisk(beginMs) })
    }
    yield* advance(17_000)
    yield* continues
  }))

slow(inTime)(
  "the node with the short log waits alone, even under the highest epoch, and plays once a second returns",
  () =>
    Effect.gen(function*() {
      const { cluster, continues, start, stored } = yield* withUnequalLogs
      // Failed claims raised the epoch of a node that was cut off.
      stored.set(3, { ...stored.get(3)!, epoch: 40 as Epoch })
      yield* start(3)
      yield* advance(3_000)
      assert.strictEqual((yield* statusOf(cluster.node(3))).role, "electing")
      yield* start(2)
      yield* advance(2_000)
      yield* continues
      assert.lengthOf((yield* statusOf(cluster.node(3))).election.voters, 3)
    })
)

for (const informed of [[3], [2], [1], [1, 2], [2, 3]]) {
  slow(inTime)(
    `the host died as it added node 1, which only ${informed.join(" and ")} had stored`,
    () =>
      Effect.gen(function*() {
        const { cluster, continues, kill, start, stored } = yield* playing(2)
        yield* kill(3, 2)
        const before = stored.get(3)!
        const grown = { ...before, epoch: before.epoch + 1 as Epoch, members: [1, 2, 3].map(idOf) }
        for (const n of informed) stored.set(n, grown)
        for (const n of [1, 2, 3]) yield* start(n)
        yield* advance(2_500)
        yield* continues
        assert.lengthOf((yield* statusOf(cluster.node(1))).election.voters, 3)
      })
  )
}

for (const order of [[1, 2, 3], [3, 2, 1]]) {
  slow(inTime)(`a rolling upgrade in the order ${order} never has two hosts`, () =>
    Effect.gen(function*() {
      const { cluster, continues, kill, start } = yield* playing(3)
      for (const [at, n] of order.entries()) {
        const [upgraded, old] = [order.slice(0, at), order.slice(at + 1)]
        yield* kill(n)
        // Old and new nodes refuse to link.
        yield* cluster.split([n], old)
        yield* cluster.rejoin([n], upgraded)
        yield* start(n)
        yield* advance(2_000)
        const hosts = cluster.live().filter(({ standings }) => standings.at(-1)!.role === "host").map((node) => node.n)
        assert.lengthOf(hosts, 1)
        assert.strictEqual(old.includes(hosts[0]!), at === 0)
      }
      yield* continues
    }))
}

inTime("a node that takes an invitation applies nothing more from its old host", () =>
  Effect.gen(function*() {
    const { cluster, start } = yield* playing(2)
    const disk = new SlowDisk(0)
    const invited = yield* start(1, { disk })
    yield* advance(500)
    disk.beginMs = 1_000
    const reign = invited.standings.at(-1)!.reign!
    const invitation = {
      _tag: "regroup",
      group: GroupId.make("0".repeat(16)),
      stake: { reign, held: reign.epoch }
    } as const
    yield* Context.get(cluster.node(2).context, PeerLinks).send(invited.peerId, "group", invitation)
    yield* advance(10)
    const { seq } = yield* stateOf(invited)
    yield* advance(500)
    assert.strictEqual((yield* stateOf(invited)).seq, seq)
  }))

const patient = { suspectAfterMs: 8_000, stallMs: 8_000, stalledAfterMs: 16_000, handoverMs: 8_000, beatEveryMs: 100 }

for (const seed of seedsOr([1, 2], 100)) {
  slow(inTime)(`all return on a machine that keeps stalling them, seed ${seed}`, () =>
    Effect.gen(function*() {
      const random = source(seed)
      const upTo = (max: number) => Math.floor(random() * max)
      const { cluster, kill, start } = yield* playing(3, { ...upTo(3) > 0 && patient, preempt: upTo(2) === 0 })
      yield* kill(1, 2, 3)
      const scaleMs = [100, 500, 2_000][upTo(3)]!
      yield* Effect.forEach(
        [1, 2, 3],
        Effect.fnUntraced(function*(n) {
          yield* advance(upTo(2 * scaleMs))
          const node = yield* start(n, { disk: new SlowDisk(upTo(scaleMs)) })
          for (let stalls = 0; stalls < 12; stalls++) {
            yield* advance(upTo(scaleMs / 4))
            yield* cluster.freeze(node)
            yield* advance(upTo(scaleMs))
            yield* cluster.thaw(node)
          }
        }),
        { concurrency: "unbounded" }
      )
      for (let seconds = 0; seconds < 60 && (yield* agreedHost(cluster.live())) === null; seconds++) {
        yield* advance(1_000)
      }
      assert.isNotNull(yield* agreedHost(cluster.live()))
    }))
}
