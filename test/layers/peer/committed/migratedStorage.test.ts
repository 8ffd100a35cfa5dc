/** A committed match is migrated from a data directory and from a tab's storage. */
import { Context, Effect, Layer, Logger, Schedule } from "effect"
import * as Fs from "node:fs"
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import type { AnyGame } from "../../../../src/games/Game.ts"
import * as RaftGroupStorageKept from "../../../../src/layers/consensus/group/RaftGroupStorageKept.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as VirtualLan from "../../../../src/layers/node/virtual/VirtualLan.ts"
import * as VirtualNode from "../../../../src/layers/node/virtual/VirtualNode.ts"
import * as StoredRooms from "../../../../src/layers/peer/committed/StoredRooms.ts"
import * as Store from "../../../../src/layers/tab/Store.ts"
import * as StoredGroup from "../../../../src/layers/tab/StoredGroup.ts"
import { type InputNumber, mainRoom, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import type { RaftGroupStorage } from "../../../../src/services/consensus/RaftGroupStorage.ts"
import { Replica } from "../../../../src/services/host/Replica.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { children } from "../../../setup/children.ts"
import { slow } from "../../../setup/slow.ts"
import { inDirectory } from "../../consensus/raft/inDirectory.ts"
import { idOf } from "../../node/mesh/cluster.ts"
import { storeOf040 } from "./earlierLogs.ts"
import { countIn, counting } from "./upgrading.ts"

const thread = children()("sqliteThread")
const [v1, v2, v3] = [counting(1), counting(2), counting(3)]
const undoing = { ...v1, undoVersion: 3 }
const failing = counting(2, { migrations: { 1: () => ({ v2: { taps: "many" } }) } })

/** Runs a node until its player has tapped. Returns the taps, the migrations and the seats, or the room's problem. */
const tapOnce = <E>(game: AnyGame, groups: Layer.Layer<RaftGroupStorage, E>) =>
  Effect.gen(function*() {
    const identity = NodeIdentityFixed.layer({ peerId: idOf(1) })
    const options = {
      game,
      settings: { listenMs: 1, undoVersion: game.undoVersion },
      identity,
      groups: Layer.orDie(groups)
    }
    const context = yield* Layer.build(VirtualNode.committedLayerOf(yield* VirtualLan.make(), options))
    const room = () => Context.get(context, Replica).now(mainRoom)
    const play = Effect.gen(function*() {
      const player = { token: "a".repeat(32) as SeatToken, profile: { name: "Ada", color: "#3f9bdc" } }
      const { input } = yield* Context.get(context, GameClient).take(mainRoom, player)
      // By now the node has applied its whole log.
      yield* Effect.flatMap(Effect.sleep(300), () => Effect.fromNullable(room()?.seats[0])).pipe(
        Effect.retry(Schedule.forever)
      )
      const number = room()!.seats[0]!.lastInput + 1 as InputNumber
      yield* Effect.repeat(Effect.delay(input([[number, "tap"]]), 5), {
        until: () => room()!.seats[0]!.lastInput === number
      })
      const { steps, taps } = countIn(room()!.game)
      return { taps, steps, seats: room()!.seats.length }
    })
    const problem = Effect.suspend(() =>
      Effect.fromNullable(Context.get(context, Replica).update!().problemOf(mainRoom)?.detail)
    )
    return yield* Effect.race(play, Effect.retry(problem, Schedule.spaced(50)))
  }).pipe(Effect.scoped, Effect.orDie, Effect.provide(Logger.remove(Logger.defaultLogger)))

const after = (taps: number, ...steps: ReadonlyArray<number>) => ({ taps, steps, seats: 1 })

describe("in a tab", () => {
  const inTab = (store: Store.Store, game: AnyGame) =>
    VirtualTime.runSync(tapOnce(game, StoredGroup.layer(store, game)))
  const contents = (store: Store.Store) => Effect.runSync(store.read(""))

  it("a failed migration names the room and the field, and can be corrected", () => {
    const store = Store.inMemory()
    inTab(store, v1)
    assert.match(String(inTab(store, failing)), /Room "main" cannot be migrated .* v2\.taps: /)
    assert.deepStrictEqual(inTab(store, v2), after(2, 2))
  })

  it("a version without a migration has a log of its own", () => {
    const store = Store.inMemory()
    const unrelated = counting(3, { migrations: {} })
    const results = [v1, v2, unrelated, v2, unrelated].map((game) => inTab(store, game))
    assert.deepStrictEqual(results, [after(1), after(2, 2), after(1), after(3, 2), after(2)])
  })

  it.each(["tip", "failed migration"] as const)("a new version continues a log of 0.4.0 with a %s", (kind) => {
    const store = storeOf040(kind)
    assert.deepStrictEqual([v2, v3, undoing].map((game) => inTab(store, game)), [after(2, 2), after(3, 2, 3), after(2)])
  })

  it("a log without a tip waits until its own rules have opened it", () => {
    const store = storeOf040("no tip")
    assert.include(String(inTab(store, v2)), "Add the rules of version 1")
    inTab(store, v1)
    assert.deepStrictEqual(inTab(store, v2), after(3, 2))
  })

  slow(it)("a crash after any write leaves the match whole in either version", () => {
    const old = Store.inMemory()
    inTab(old, v1)
    const writes: Array<ReadonlyArray<Store.Change>> = []
    const first = contents(old).map(([key, value]) => Store.put(key, value))
    inTab({ ...old, write: (changes) => Effect.tap(old.write(changes, true), () => writes.push(changes)) }, v2)
    assert.isAbove(writes.length, 5)
    for (let count = 0; count <= writes.length; count++) {
      const crashed = (): Store.Store => {
        const store = Store.inMemory()
        Effect.runSync(store.write([...first, ...writes.slice(0, count).flat()], true))
        return store
      }
      assert.deepStrictEqual(inTab(crashed(), undoing), after(2))
      assert.deepOwnInclude(inTab(crashed(), v3), { steps: [2, 3], seats: 1 })
      const { taps } = inTab(crashed(), v2) as ReturnType<typeof after>
      assert.oneOf(taps, count === writes.length ? [3] : count === 0 ? [2] : [2, 3])
    }
  })
})

slow(describe)("in a data directory", () => {
  const onDisk = (directory: string, game: AnyGame) =>
    Effect.runPromise(tapOnce(game, RaftGroupStorageKept.layer({ directory, thread })))
  const filesIn = (directory: string) =>
    Fs.readdirSync(directory, { recursive: true, encoding: "utf8" }).map((
      name
    ) => [name, Fs.statSync(join(directory, name)).mtimeMs])
  const tapsIn = async (directory: string, game: AnyGame) =>
    (await Effect.runPromise(StoredRooms.read(directory, game, thread)))?.rooms.map((
      room
    ) => [room.rules!.version, countIn(room.game).taps])

  it("the match survives a failed migration and a good one, and an undo keeps a copy", () =>
    inDirectory(async (directory) => {
      await onDisk(directory, v1)
      assert.match(String(await onDisk(directory, failing)), /Room "main" .* v2\.taps: /)
      assert.deepStrictEqual(await onDisk(directory, v3), after(2, 2, 3))
      assert.deepStrictEqual(await onDisk(directory, v3), after(3, 2, 3))
      assert.deepStrictEqual(await onDisk(directory, undoing), after(2))
      const [copy] = Fs.readdirSync(join(directory, "aside"))
      assert.deepStrictEqual(await tapsIn(join(directory, "aside", copy!), v3), [[3, 3]])
      assert.deepStrictEqual(await onDisk(directory, v3), after(3, 2, 3))
    }))

  it("a large state is read without a change to the directory, and migrated", () =>
    inDirectory(async (directory) => {
      await onDisk(directory, counting(1, { padBytes: 2_000_000 }))
      const before = filesIn(directory)
      assert.deepStrictEqual(await tapsIn(directory, v2), [[1, 1]])
      assert.isUndefined(await tapsIn(directory, counting(2, { migrations: {} })))
      assert.deepStrictEqual(filesIn(directory), before)
      assert.deepStrictEqual(await onDisk(directory, v2), after(2, 2))
    }))
})
