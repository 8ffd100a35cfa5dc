/** Founding a cluster, and replacing its voters. */
import { Context, Effect, Layer, Logger, LogLevel, type Scope } from "effect"
import { assert, test } from "vitest"
import { initial } from "../../../src/core/raft/Configuration.ts"
import { fresh } from "../../../src/core/raft/Entry.ts"
import * as ClusterStorageRaft from "../../../src/layers/cluster/ClusterStorageRaft.ts"
import { KnownVoters } from "../../../src/layers/cluster/voters/KnownVoters.ts"
import * as RaftStorageMemory from "../../../src/layers/raft/RaftStorageMemory.ts"
import { peerIdOf } from "../../../src/layers/virtual/VirtualNode.ts"
import * as VirtualTime from "../../../src/simulation/time/VirtualTime.ts"
import { fleet, game, settle, until } from "../fleet.ts"

const simulate = (scenario: Effect.Effect<void, unknown, Scope.Scope>) =>
  VirtualTime.runSync(Logger.withMinimumLogLevel(scenario, LogLevel.Error))

/** Runners by rank, each with its own list and disk. */
const machines = Effect.gen(function*() {
  let next = { list: [0], disk: new RaftStorageMemory.Disk() }
  const { runner } = yield* fleet(() =>
    Layer.provide(
      ClusterStorageRaft.voterLayer(next.list.map(peerIdOf), { tickMs: 60 }),
      RaftStorageMemory.layerOf(next.disk)
    )
  )
  return Effect.fnUntraced(function*(rank: number, list = [0, 1, 2], disk = new RaftStorageMemory.Disk()) {
    next = { list, disk }
    const started = yield* runner(game, rank)
    return { ...started, disk, voters: Context.unsafeGet(started.services, KnownVoters) }
  })
})
type Machine = Effect.Effect.Success<ReturnType<Effect.Effect.Success<typeof machines>>>

/** Waits until exactly these ranks vote and are up. */
const voting = ({ voters }: Machine, ranks: ReadonlyArray<number>) =>
  Effect.map(
    until(Effect.sync(() => voters.status()), (now) =>
      now?.isChanging === false && now.leader !== null && now.members.every(({ isUp }) =>
        isUp
      ) &&
      now.members.map(({ peerId }) => peerId).sort().join() === ranks.map(peerIdOf).sort().join()),
    (now) => now!
  )

test("a voter that lost its disk returns under a new id, and is ready only once it votes", () =>
  simulate(Effect.gen(function*() {
    const start = yield* machines
    const all = yield* Effect.forEach([0, 1, 2], (rank) => start(rank))
    yield* settle(all)
    const before = yield* voting(all[0]!, [0, 1, 2])
    for (const rank of [0, 1, 2]) {
      yield* all[rank]!.kill
      all[rank] = yield* start(rank)
      yield* until(all[rank].status, ({ sharding }) => sharding!.isReady)
    }
    const after = yield* voting(all[0]!, [0, 1, 2])
    assert.strictEqual(after.cluster, before.cluster)
    assert.isEmpty(after.members.filter(({ id }) => before.members.some((old) => old.id === id)))
  })))

test("two wiped voters neither outvote the third nor found another cluster", () =>
  simulate(Effect.gen(function*() {
    const start = yield* machines
    const [a, b, c] = yield* Effect.all([start(0), start(1), start(2)])
    const { cluster } = yield* voting(c, [0, 1, 2])
    yield* Effect.all([a.kill, b.kill])
    const [wiped] = yield* Effect.all([start(0), start(1)])
    yield* Effect.sleep(4_000)
    assert.deepInclude(wiped.voters.status(), { cluster, leader: null, survives: -1 })
    assert.isFalse((yield* wiped.status).sharding!.isReady)
  })))

test("an operator grows a cluster, replaces its leader and removes a dead voter", () =>
  simulate(Effect.gen(function*() {
    const start = yield* machines
    const [a, b, c, d] = yield* Effect.all([start(0, [0]), start(1, [0]), start(2, [0]), start(3, [0])])
    yield* settle([a, b, c, d])
    const refusal = (change: Parameters<typeof a.voters.change>[0]) =>
      Effect.map(Effect.flip(b.voters.change(change)), ({ detail }) => detail)
    assert.match(yield* refusal({ _tag: "remove", voter: a.peerId }), /is the last voter/)
    assert.match(yield* refusal({ _tag: "add", runner: "nobody" }), /reaches no runner "nobody"/)
    for (const { peerId } of [b, c]) yield* d.voters.change({ _tag: "add", runner: peerId })
    assert.strictEqual((yield* voting(d, [0, 1, 2])).survives, 1)
    assert.match(yield* refusal({ _tag: "replace", voter: a.peerId, by: b.peerId }), /is already a voter/)
    yield* a.voters.change({ _tag: "replace", voter: a.peerId, by: d.peerId })
    yield* voting(a, [1, 2, 3])
    yield* c.kill
    yield* settle([a, b, d])
    assert.match(yield* refusal({ _tag: "remove", voter: d.peerId }), /no majority of the voters would be up/)
    yield* b.voters.change({ _tag: "remove", voter: c.peerId })
    yield* voting(b, [1, 3])
  })))

test("a majority founds the cluster, a late voter joins it, and a disk keeps its vote at a new address", () =>
  simulate(Effect.gen(function*() {
    const start = yield* machines
    const [a, b] = yield* Effect.all([start(0), start(1)])
    yield* settle([a, b])
    const c = yield* start(2)
    const before = yield* voting(a, [0, 1, 2])
    yield* c.kill
    yield* start(5, [0], c.disk)
    const after = yield* voting(a, [0, 1, 5])
    assert.sameMembers(after.members.map(({ id }) => id), before.members.map(({ id }) => id))
  })))

test("separately founded clusters stay apart", () =>
  simulate(Effect.gen(function*() {
    const start = yield* machines
    const alone = yield* start(0, [0])
    const first = yield* voting(alone, [0])
    yield* alone.kill
    const other = yield* start(1, [1])
    const second = yield* voting(other, [1])
    const back = yield* start(0, [0, 1], alone.disk)
    yield* Effect.sleep(3_000)
    for (const [one, { cluster }] of [[back, first], [other, second]] as const) {
      const { peers, sharding } = yield* until(one.status, ({ sharding }) => sharding!.isReady)
      assert.deepStrictEqual([peers, sharding!.voters!.cluster], [[], cluster])
    }
  })))

test("unlabelled logs of an earlier release keep their ids, and their voters can be replaced", () =>
  simulate(Effect.gen(function*() {
    const start = yield* machines
    const ids = [0, 1, 2].map(peerIdOf)
    const [a] = yield* Effect.forEach([0, 1, 2], (rank) => {
      const disk = new RaftStorageMemory.Disk()
      return Effect.zipRight(disk.open().write([{ ...fresh(initial(ids)), keepTo: 0 }]), start(rank, [0, 1, 2], disk))
    })
    assert.sameMembers((yield* voting(a!, [0, 1, 2])).members.map(({ id }) => id), ids)
    const d = yield* start(3)
    yield* until(d.status, ({ sharding }) => sharding!.isReady)
    yield* d.voters.change({ _tag: "replace", voter: ids[1]!, by: d.peerId })
    yield* voting(a!, [0, 2, 3])
  })))
