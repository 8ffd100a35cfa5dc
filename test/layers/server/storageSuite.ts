/** The contract of every cluster storage, both as the engine's `RunnerStorage` and as a journal. */
import { RunnerStorage } from "@effect/cluster/RunnerStorage"
import * as ShardId from "@effect/cluster/ShardId"
import { Context, Effect, Logger, LogLevel, type Scope } from "effect"
import { assert, it } from "vitest"
import { locksOf } from "../../../src/core/cluster/Registry.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import { addressOf, groupOf } from "../../../src/layers/server/placement/Ring.ts"
import { type Epoch, mainRoom, RoomId, Seq } from "../../../src/protocol/Ids.ts"
import { movedEpoch, shardCount } from "../../../src/protocol/Registry.ts"
import { ClusterStorage } from "../../../src/services/cluster/ClusterStorage.ts"
import { fleet, game, settle, type StorageOf, until } from "./fleet.ts"

const group = groupOf(game)
const shards = Array.from({ length: shardCount }, (_, at) => ShardId.make(group, at + 1))

const three = Effect.fnUntraced(function*(storageOf: StorageOf) {
  const { lan, runner } = yield* fleet(storageOf)
  const runners = yield* Effect.replicateEffect(
    Effect.map(runner(), (one) => {
      const [locks, address] = [Context.get(one.services, RunnerStorage), addressOf({ group, peerId: one.peerId })]
      return {
        ...one,
        address,
        locks,
        storage: Context.get(one.services, ClusterStorage),
        held: locks.refresh(address, shards)
      }
    }),
    3
  )
  yield* settle(runners)
  const [a, b, c] = runners
  const locks = Effect.map(c.storage.registry, (registry) => locksOf(registry, group).map((lock) => lock!))
  return { lan, runners, a, b, c, locks, before: yield* locks, ofA: (yield* a.held).map(({ id }) => id - 1) }
})

const row = (shard: number, epoch: Epoch, seq: number, isSnapshot: boolean, size = 3) => ({
  room: mainRoom,
  shard,
  epoch,
  seq: Seq.make(seq),
  isSnapshot,
  bytes: new Uint8Array(size).map((_, at) => at % 251)
})

export const storageSuite = (
  run: (test: (storageOf: StorageOf) => Effect.Effect<unknown, unknown, Scope.Scope>) => unknown
) => {
  const test = (
    name: string,
    body: (given: Effect.Effect.Success<ReturnType<typeof three>>) => Effect.Effect<unknown, unknown>
  ) =>
    it(
      name,
      () => run((storageOf) => Logger.withMinimumLogLevel(Effect.flatMap(three(storageOf), body), LogLevel.Error))
    )

  test(
    "grants each shard to one runner, and moves none on a false alarm from the engine",
    Effect.fnUntraced(function*({ a, before, locks, ofA, runners }) {
      const granted = yield* Effect.forEach(runners, ({ address, locks }) => locks.acquire(address, shards), {
        concurrency: 3
      })
      assert.sameMembers(granted.flat().map(String), shards.map(String))
      yield* a.locks.releaseAll(a.address)
      yield* a.locks.release(a.address, shards[ofA[0]])
      assert.deepEqual(yield* locks, before)
    })
  )

  test(
    "gives a runner's shards to their standbys when its links close, and fences its journal",
    Effect.fnUntraced(function*({ a, before, c, locks, ofA }) {
      const [shard] = ofA
      const old = before[shard].epoch
      const rows = [row(shard, old, 1, true, 100_000), row(shard, old, 2, false)]
      assert.isTrue(yield* a.storage.append(group, rows))
      yield* a.kill
      const after = yield* until(locks, (now) => now[shard].epoch > old)
      for (const at of ofA) assert.deepInclude(after[at], { owner: before[at].standby, cause: "crash" })
      assert.isFalse(yield* c.storage.append(group, [row(shard, old, 3, true)]))
      const kept = Effect.map(
        c.storage.journal(group, mainRoom),
        (all) => all.map((one) => ({ ...one, bytes: new Uint8Array(one.bytes) }))
      )
      assert.deepEqual(yield* kept, rows)
      const newer = [row(shard, after[shard].epoch, 2, true)]
      assert.isTrue(yield* c.storage.append(group, newer))
      assert.deepEqual(yield* kept, newer)
    })
  )

  test(
    "moves a room to one other group, and only from the row that was read",
    Effect.fnUntraced(function*({ before, c: { storage } }) {
      const rooms = storage.rooms!
      const last = row(0, before[0].epoch, 5, true)
      yield* storage.append(group, [last])
      const heirs = yield* Effect.forEach([2, 3], (version) =>
        Effect.gen(function*() {
          const [to, { joined }] = [`v${version}-1`, yield* storage.registry]
          const [peerId, process] = [peerIdOf(10 + version), (yield* storage.registry).members[0].process]
          const applicant = { peerId, process, name: to, address: "127.0.0.1", port: version, group: to }
          yield* storage.commit({ _tag: "join", applicant, joined, atMs: 0 })
          const { epoch } = locksOf(yield* storage.commit({ _tag: "acquire", by: joined + 1, shards: [1] }), to)[1]!
          return {
            from: group,
            last: { shard: 0, epoch: last.epoch, seq: last.seq },
            isSealed: true,
            to,
            row: row(1, epoch, 5, true, 4)
          }
        }))
      const [first] = heirs
      const names = (isUnfinished: boolean) => rooms.names({ group, isUnfinished, after: null })
      const tail = [row(0, last.epoch, 1, true), row(0, last.epoch, 2, false)].map((one) => ({
        ...one,
        room: RoomId.make("tail")
      }))
      yield* storage.append(group, tail)
      assert.deepEqual<unknown>([yield* names(true), yield* names(false)], [["tail"], ["main", "tail"]])
      assert.deepEqual<unknown>(yield* rooms.names({ group, isUnfinished: false, after: mainRoom }), ["tail"])
      yield* storage.append(group, [{ ...tail[1], isSnapshot: true }])
      assert.isFalse(yield* rooms.transfer({ ...first, isSealed: false }))
      assert.isFalse(yield* rooms.transfer({ ...first, last: { ...first.last, seq: Seq.make(4) } }))
      assert.isFalse(yield* rooms.transfer({ ...first, row: { ...first.row, epoch: last.epoch } }))
      assert.deepEqual(yield* rooms.groups, [group])
      const won = yield* Effect.forEach(heirs, rooms.transfer, { concurrency: 2 })
      assert.sameMembers(won, [true, false])
      assert.sameMembers([...yield* rooms.groups], [group, heirs[won.indexOf(true)].to])
      yield* storage.append(group, [row(0, last.epoch, 6, true)])
      assert.deepEqual<unknown>([yield* names(true), yield* names(false)], [[], ["tail"]])
      const left = yield* storage.journal(group, mainRoom)
      assert.deepEqual(left.map(({ bytes, epoch }) => [epoch, bytes.length]), [[last.epoch, 3], [movedEpoch, 0]])
      const mark = { shard: 0, epoch: movedEpoch, seq: left[1].seq }
      assert.isTrue(yield* rooms.transfer({ from: group, last: mark, isSealed: true, to: group, row: last }))
      assert.lengthOf(yield* storage.journal(group, mainRoom), 1)
    })
  )

  test(
    "searches in pages, and purges only the rows that were read, for good",
    Effect.fnUntraced(function*({ before: [{ epoch }], c: { storage } }) {
      const [search, purge] = [storage.rooms!.search!, storage.rooms!.purge!]
      const rows = ["a", "b", "c"].map((room, at) => ({ ...row(0, epoch, 5, true, 3 + at), room: RoomId.make(room) }))
      yield* storage.append(group, rows)
      const [a, b, c] = rows.map(({ room }) => ({ group, room }))
      const query = { groups: [group, "v9-9"], after: null, limit: 2, containing: Uint8Array.of(2, 3) }
      assert.deepEqual(yield* search(query), { found: [b], next: b.room })
      assert.deepEqual(yield* search({ ...query, after: b.room }), { found: [c], next: null })
      assert.deepEqual(yield* search({ ...query, before: b.room }), { found: [], next: null })

      const last = { shard: 0, epoch, seq: Seq.make(5) }
      const targets = [a, b, c].map((one) => ({ ...one, last, isSealed: true, leavesMark: one === b }))
      const request = { group, shard: 0, epoch, targets, rows: [{ ...row(0, epoch, 6, true, 1), room: a.room }] }
      const sizes = Effect.forEach(
        rows,
        ({ room }) => Effect.map(storage.journal(group, room), (all) => all.map(({ bytes }) => bytes.length))
      )
      assert.isFalse(yield* purge({ ...request, epoch: epoch + 1 as Epoch }))
      for (const wrong of [{ isSealed: false }, { last: { ...last, seq: Seq.make(4) } }]) {
        assert.isFalse(yield* purge({ ...request, targets: [targets[0], { ...targets[1], ...wrong }] }))
      }
      assert.deepEqual(yield* sizes, [[3], [4], [5]])
      assert.isTrue(yield* purge(request))
      yield* storage.append(group, rows.slice(0, 2))
      assert.deepEqual(yield* sizes, [[1], [0], []])
    })
  )

  test(
    "does not remove a runner that only one other runner suspects",
    Effect.fnUntraced(function*({ a, b, before, c, lan, locks }) {
      yield* lan.cut(a.peerId, b.peerId)
      // The suspicion ends as soon as the third runner relays the link, which can be between two polls.
      yield* until(a.status, ({ peers }) => peers.some(({ state, via }) => state === "suspect" || via != null))
      yield* Effect.sleep("3 seconds")
      assert.deepEqual((yield* locks).map(({ epoch }) => epoch), before.map(({ epoch }) => epoch))
      assert.lengthOf((yield* c.storage.registry).members, 3)
    })
  )

  test(
    "replaces a silent owner and ignores its late commands",
    Effect.fnUntraced(function*({ a, b, before, c, lan, locks, ofA: [shard], runners }) {
      yield* lan.detach(a.peerId)
      yield* settle([b, c])
      const [after, { owner, turn }] = [yield* locks, before[shard]]
      yield* c.storage.commit({ _tag: "change", by: owner, changes: [{ shard, turn, standby: null }] })
      yield* c.storage.commit({ _tag: "remove", by: owner, whom: after[shard].owner, cause: "silence" })
      assert.deepEqual(yield* locks, after)
      yield* until(a.status, ({ role }) => role !== "host")
      yield* lan.attach(a.peerId)
      yield* settle(runners)
    })
  )
}
