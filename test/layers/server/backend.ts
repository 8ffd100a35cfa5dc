/** Stories about a backend's calls that only runners have. The shared ones are in the matrix. */
import { Context, Effect, Fiber, Schema, type Scope } from "effect"
import assert from "node:assert/strict"
import { locksOf, memberOf } from "../../../src/core/cluster/Registry.ts"
import type { Store } from "../../../src/core/cluster/Store.ts"
import { decodeState } from "../../../src/core/room/StateRecords.ts"
import * as RoomsOverPort from "../../../src/layers/http/rooms/RoomsOverPort.ts"
import { groupOf, shardOf } from "../../../src/layers/server/placement/Ring.ts"
import * as RoomCalling from "../../../src/layers/server/rooms/RoomCalling.ts"
import { type PeerId, RoomId } from "../../../src/protocol/Ids.ts"
import { idOfRoom } from "../../../src/protocol/Unlisted.ts"
import type { ListRequest } from "../../../src/services/clients/BackendCalls.ts"
import { RoomPort } from "../../../src/services/clients/RoomPort.ts"
import type { RoomsService } from "../../../src/services/clients/Rooms.ts"
import type { Definition } from "../../setup/definition.ts"
import { roomOf } from "../hosting/backend/api/ids.ts"
import { until } from "./fleet.ts"
import { dayMs, lettersOf, sleeping, stay, visit } from "./letters.ts"
import { withPools } from "./pools.ts"

/** A command adds to `missed`. */
const commands: Definition = {
  Command: Schema.Int,
  onCommand: (state, points) => void (state.missed += points)
}
const [v1, v2] = [1, 2].map((version) => lettersOf(version, { ...sleeping, ...commands }))
const [id, north] = [roomOf("match"), RoomId.make("north")]
const ada = "ada@example.com"
const seats = [{ account: ada }, { account: "Bo" }]

interface Node {
  readonly services: Context.Context<never>
}

const on = <A, R>({ services }: Node, effect: Effect.Effect<A, never, R>) =>
  Effect.provide(effect, services) as Effect.Effect<A>
const roomsOf = (node: Node) => on(node, RoomsOverPort.make)
const totalOf = (rooms: RoomsService, room = id) =>
  Effect.map(rooms.read(room), ({ state }) => (state as { missed: number }).missed)
const reasonOf = (call: Effect.Effect<unknown, { readonly reason: string }>) =>
  Effect.match(call, { onSuccess: () => "none", onFailure: ({ reason }) => reason })
const listOf = (rooms: RoomsService, request: ListRequest = {}) =>
  Effect.map(rooms.list(request), (page) => page.rooms.map(({ id, status }) => `${id} ${status}`))

const tracesIn = ({ journals, listings }: Store): ReadonlyArray<string> =>
  [...journals].flatMap(([key, rows]) =>
    [...rows.map(({ bytes }) => Buffer.from(bytes)), JSON.stringify(listings.get(key))].join().includes(ada) ? key : []
  )

const holder = ({ registry }: Store, role: "owner" | "standby", room = id): PeerId =>
  memberOf(registry, locksOf(registry, groupOf(v1))[shardOf(groupOf(v1), room)]![role])!.peerId

const story = (
  tell: (given: Parameters<Parameters<typeof withPools>[0]>[0]) => Effect.fn.Return<void, unknown, Scope.Scope>
) => withPools(Effect.fnUntraced(tell))

export const backendStories = {
  "a command is not acknowledged before the storage has it": story(function*({ database, pool }) {
    const old = yield* pool(v1, 2, { journalSync: 60_000 })
    const rooms = yield* roomsOf(old.runners[0])
    yield* rooms.create({ id, seats })
    yield* rooms.send(id, 1, { key: "a" })
    database.cuts.add(old.runners.map(({ peerId }) => peerId))
    assert.equal((yield* Effect.timeoutOption(rooms.send(id, 2, { key: "b" }), 1_000))._tag, "None")
    yield* old.kill
    assert.equal(yield* totalOf(yield* roomsOf((yield* pool(v1)).gateway)), 1)
  }),

  "a deposed owner answers no read": story(function*({ database, machines, pool }) {
    const committed = { ...v1, ordering: "committed" as const }
    const { gateway, runners } = yield* pool(committed, 3)
    const rooms = yield* roomsOf(gateway)
    yield* rooms.create({ id, seats })
    yield* rooms.send(id, 1, { key: "a" })
    const statuses = yield* Effect.forEach(runners, ({ status }) => status)
    const owner = runners[statuses.findIndex((status) => status.rooms.some(({ room }) => room === id))]
    database.cuts.add([owner.peerId])
    yield* machines.lan.detach(owner.peerId)
    assert.equal(yield* reasonOf(Context.unsafeGet(owner.services, RoomPort).read(id)), "unavailable")
    yield* rooms.send(id, 2, { key: "b" })
    assert.equal(yield* totalOf(rooms), 3)
  }),

  "an old gateway reaches a room in the next version, and deletes it in both": story(function*({ database, pool }) {
    const [old, next] = [yield* pool(v1), yield* pool(v2)]
    const [before, after] = [yield* roomsOf(old.gateway), yield* roomsOf(next.gateway)]
    yield* before.create({ id, seats })
    assert.equal(yield* totalOf(after), 0)
    assert.deepEqual(yield* next.rooms, [])
    yield* after.send(id, 1, { key: "a" })
    assert.equal((yield* before.send(id, 1, { key: "a" })).isRepeat, true)
    yield* before.send(id, 2, { key: "b" })
    assert.equal(yield* totalOf(after), 3)
    assert.deepEqual(yield* listOf(before), [`${idOfRoom(id)} playing`])
    assert.equal(tracesIn(database.store).length, 2)
    assert.equal((yield* before.delete(id)).existed, true)
    assert.deepEqual(tracesIn(database.store), [])
    assert.equal((yield* after.delete(id)).existed, false)
    assert.equal(yield* reasonOf(next.run(visit(id, ada, { points: 1 }))), "no-room")
    assert.equal((yield* before.create({ id, seats })).isRepeat, false)
    assert.equal(yield* totalOf(after), 0)
  }),

  "a deleted room does not return from its standby": story(function*({ database: { store }, machines, pool }) {
    const { gateway, runners } = yield* pool(v1, 3)
    const rooms = yield* roomsOf(gateway)
    yield* rooms.create({ id, seats })
    const [owner, standby] = [holder(store, "owner"), holder(store, "standby")]
    // The standby gets the room's end, but not the copy that lacks the room.
    const append = store.append.bind(store)
    let hasEnded = false
    store.append = (group, rows) => {
      hasEnded ||= rows.some(({ bytes, room }) => room === id && decodeState(bytes)?.ended)
      return append(group, rows)
    }
    const deleting = yield* Effect.fork(rooms.delete(id))
    yield* Effect.repeat(Effect.sleep(0.25), { until: () => hasEnded })
    yield* machines.lan.cut(owner, standby)
    yield* Effect.sleep(50)
    yield* runners.find(({ peerId }) => peerId === owner)!.kill
    yield* Fiber.join(deleting)
    yield* Effect.sleep(2_000)
    assert.deepEqual(tracesIn(store), [])
  }),

  "a gateway that has missed a deletion does not reopen the room": story(function*({ database, machines, pool }) {
    const { gateway, run, runners } = yield* pool(v1)
    const rooms = yield* roomsOf(runners[0])
    const { ended } = yield* run(stay(north, ada, 1))
    yield* machines.lan.detach(gateway.peerId)
    yield* Effect.sleep(12_000)
    yield* rooms.delete(north)
    yield* machines.lan.attach(gateway.peerId)
    yield* Effect.timeout(ended, 10_000)
    yield* Effect.sleep(1_000)
    assert.deepEqual([yield* listOf(rooms), tracesIn(database.store)], [[], []])
  }),

  "undone play is deleted with its room, and is not kept if it arrives later": story(function*({ database, pool }) {
    const { gateway, run, runners } = yield* pool(v1)
    const [rooms, call] = [yield* roomsOf(gateway), yield* on(gateway, RoomCalling.make)]
    yield* run(visit(north, ada, { points: 1 }))
    const { state } = (yield* Context.unsafeGet(gateway.services, RoomPort).read(north))!
    // The second is ahead of all that was deleted, so the next room of this name does not count as its successor.
    const undone = (n: number) => ({ ...state, seed: state.seed + n, seq: state.seq + n * 100 as typeof state.seq })
    const offer = (n: number) => call(runners[0].peerId, { _tag: "undone", state: undone(n) })
    yield* offer(1)
    assert.equal(tracesIn(database.store).length, 2)
    yield* rooms.delete(north)
    yield* Effect.sleep(5_000)
    assert.deepEqual((yield* run(visit(north, "Cy", { points: 4 }))).points, { 1: 4 })
    for (const n of [1, 2]) assert.equal((yield* offer(n))._tag, "done")
    assert.deepEqual(tracesIn(database.store), [])
  }),

  "an expired room is restored, or erased without the match that has its name": story(function*({ database, pool }) {
    const old = yield* pool(v1)
    for (const room of ["east", "north", "south"]) yield* old.run(visit(room, ada, { points: 3 }))
    yield* until(old.rooms, (awake) => awake.length === 0)
    yield* old.end
    yield* Effect.sleep(61 * dayMs)
    const { gateway, run } = yield* pool(v2)
    const rooms = yield* roomsOf(gateway)
    yield* until(listOf(rooms), (all) => all.length === 0)
    yield* rooms.resume("east")
    assert.deepEqual((yield* run(visit("east", ada, { points: 1 }))).points, { 1: 4 })
    yield* run(visit(north, "Cy", { points: 1 }))
    const erased = yield* rooms.erase(ada)
    assert.deepEqual(erased.rooms.map((one) => one.id), ["east", "north", "south"])
    assert.deepEqual([yield* listOf(rooms), tracesIn(database.store)], [["north playing"], []])
    assert.equal(yield* reasonOf(rooms.resume("south")), "not-found")
  }),

  "rooms without a listing are listed and erased, even if damaged": story(function*({ database: { store }, pool }) {
    const game = lettersOf(1, { ...commands, Effect: Schema.Int, onCommand: (_state, points, ctx) => ctx.emit(points) })
    const old = yield* pool(game, 1, { journalSync: "actions" })
    for (const room of ["east", "north"]) yield* old.run(visit(room, ada, { points: 1 }))
    yield* old.run(visit("south", "Cy", { points: 1 }))
    yield* old.kill
    const rows = store.journals.get(`${groupOf(game)}/north`)!
    rows[0] = { ...rows[0], bytes: rows[0].bytes.slice(0, -1) }
    const { gateway, rooms: awake } = yield* pool(game)
    const rooms = yield* roomsOf(gateway)
    assert.deepEqual(yield* listOf(rooms), ["east asleep", "north suspended", "south asleep"])
    assert.deepEqual(yield* listOf(rooms, { account: "Cy" }), ["south asleep"])
    assert.deepEqual(yield* listOf(rooms, { after: (yield* rooms.list({ limit: 2 })).next! }), ["south asleep"])
    assert.equal(yield* reasonOf(rooms.read(north)), "unreadable")
    assert.equal(yield* reasonOf(rooms.send(north, 1, { key: "a" })), "unreadable")
    assert.deepEqual(yield* awake, [])
    yield* rooms.send("east", 1, { key: "a" })
    yield* rooms.erase(ada, { force: true })
    assert.deepEqual([yield* listOf(rooms), tracesIn(store)], [["south asleep"], []])
  }),

  "two versions that create a room at once open one": story(function*({ pool }) {
    const pools = [yield* pool(v1), yield* pool(v2)]
    const backends = yield* Effect.forEach(pools, ({ gateway }) => roomsOf(gateway))
    yield* Effect.forEach(
      backends,
      (rooms, at) => Effect.zipRight(rooms.create({ id, seats }), rooms.send(id, 1, { key: `${at}` })),
      { concurrency: 2 }
    )
    assert.equal(yield* totalOf(backends[1]), 2)
  })
}
