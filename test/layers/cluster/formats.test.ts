/** Runners never read stored rooms with other rules, or storage from a newer release. */
import { Effect, Layer } from "effect"
import { assert, test } from "vitest"
import { initial } from "../../../src/core/raft/Configuration.ts"
import { fresh } from "../../../src/core/raft/Entry.ts"
import * as ClusterStorageRaft from "../../../src/layers/cluster/ClusterStorageRaft.ts"
import { StorageMachine } from "../../../src/layers/cluster/StorageMachine.ts"
import * as Command from "../../../src/layers/consensus/raft/Command.ts"
import * as RaftStorageMemory from "../../../src/layers/consensus/raft/RaftStorageMemory.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import { encodeBody, frameOf } from "../../../src/protocol/Frame.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { bot, fleet, game, raftOf, until } from "./fleet.ts"

test("each version of a committed game has its own rooms, which wait for it to return", () =>
  VirtualTime.runSync(Effect.gen(function*() {
    const { gateway, runner } = yield* fleet(raftOf(1))
    // The voter keeps the storage up throughout.
    yield* runner({ ...game, version: 9 })
    const play = Effect.fnUntraced(function*(version: number) {
      const rules = { ...game, version, ordering: "committed" as const }
      const [host, door] = [yield* runner(rules), yield* gateway(rules)]
      yield* Effect.fork(door.run(bot("north")))
      const { players } = yield* until(
        host.status,
        (now) => now.players.at(-1)?.away === false && now.players.at(-1)!.lastInput > 3
      )
      yield* host.end
      yield* door.kill
      return players
    })
    const [first] = yield* play(1)
    assert.deepStrictEqual((yield* play(2)).map(({ seat }) => seat), [first!.seat])
    const again = yield* play(1)
    assert.isAtLeast(again[0]!.lastInput, first!.lastInput)
    assert.strictEqual(again[0]!.node, first!.node)
  })))

const newer = encodeBody({ format: 4 }, "msgpack")

test("a runner refuses a Raft log from a newer release and writes nothing to it", () =>
  VirtualTime.runSync(Effect.gen(function*() {
    const voters = [peerIdOf(0)]
    const disk = new RaftStorageMemory.Disk()
    yield* disk.open().write([{
      ...fresh(initial(voters)),
      hardState: { term: 1, vote: null, commit: 1 },
      entries: [{ _tag: "command", index: 1, term: 1, data: Command.numbered(1, 1, 0, newer) }],
      keepTo: 0
    }])
    const before = disk.stored
    const { runner } = yield* fleet(() =>
      Layer.provide(ClusterStorageRaft.voterLayer(voters), RaftStorageMemory.layerOf(disk))
    )
    assert.match(String(yield* Effect.flip(runner())), /The cluster registry .* has format 4.* Upgrade hostless/)
    assert.deepStrictEqual(disk.stored, before)
  })))

test("a newer entry or snapshot from another runner is not skipped", () => {
  assert.throws(() => new StorageMachine().apply(newer), /An entry of the cluster storage has format 4/)
  assert.throws(() => new StorageMachine().restore(frameOf(newer)), /A snapshot of the cluster storage has format 4/)
})
