import { Context, Effect, Schema } from "effect"
import { assert, it } from "vitest"
import { move, moveForEveryone } from "../../../src/entries/games.ts"
import { KnownRegistry } from "../../../src/layers/server/placement/KnownRegistry.ts"
import { RoomId } from "../../../src/protocol/Ids.ts"
import { GameClient } from "../../../src/services/clients/GameClient.ts"
import { Drain } from "../../../src/services/cluster/Drain.ts"
import { RoomPlacement } from "../../../src/services/cluster/RoomPlacement.ts"
import { slow } from "../../setup/slow.ts"
import { until } from "./fleet.ts"
import { lettersOf, migrationFrom, Play, playIn, playing, sleeping, stay, viewOf, visit } from "./letters.ts"
import { withPools } from "./pools.ts"

const [v1, v2, v3] = [1, 2, 3].map((version) => lettersOf(version))

const throwsAt13 = lettersOf(2, {
  migrations: {
    1: (old) => old.points1[1] === 13 ? { ...old, points2: "many" } : migrationFrom(1)(old)
  }
})

it(
  "draining moves each room to the new version with its seats, and one that cannot be migrated plays on",
  withPools(
    Effect.fnUntraced(function*({ lines, pool }) {
      const old = yield* pool(v1, 2)
      const [ada, bo] = [yield* old.run(stay("north", "Ada", 7)), yield* old.run(stay("south", "Bo", 13))]
      const next = yield* pool(throwsAt13)
      for (const { services } of old.runners) yield* Context.get(services, Drain).begin
      assert.propertyVal(yield* ada.ended, "reason", "outdated")
      assert.propertyVal(yield* Effect.flip(old.run(visit("north", "Cy", { points: 1 }))), "reason", "outdated")
      yield* Effect.sleep("20 seconds")
      assert.deepInclude(yield* next.run(visit("north", "Ada", { points: 1 })), {
        seat: 1,
        version: 2,
        points: { 1: 8 }
      })

      const refusal = yield* Effect.flip(next.run(visit("south", "Bo", { points: 1 })))
      assert.match(refusal.message, /Room "south" cannot be migrated from version 1 to 2 (?!.*points2)/)
      const failures = lines.filter((line) => line.includes("migration failed"))
      assert.lengthOf(failures, 1)
      assert.include(failures[0], "points2")
      yield* bo.held.action!(playing({ points: 0 }))
      assert.deepEqual(yield* old.rooms, ["south"])

      const corrected = yield* pool(v3)
      assert.propertyVal(yield* bo.ended, "reason", "outdated")
      assert.deepInclude(yield* corrected.run(visit("south", "Bo", { points: 1 })), { seat: 1, points: { 1: 14 } })
    })
  )
)

slow(it)(
  "a player who reaches the new version first brings the running room along",
  withPools(
    Effect.fnUntraced(function*({ pool }) {
      const old = yield* pool(v1)
      const ada = yield* old.run(stay("north", "Ada", 7))
      yield* Effect.sleep(200)
      const next = yield* pool(v3)
      assert.deepInclude(yield* next.run(visit("north", "Bo", { points: 1 })), { seat: 2, points: { 1: 7, 2: 1 } })
      assert.propertyVal(yield* ada.ended, "reason", "outdated")
    })
  )
)

slow(it)(
  "rooms survive stopping the old version before the new one starts, and the update can be undone",
  withPools(
    Effect.fnUntraced(function*({ pool }) {
      const old = yield* pool(v1, 2)
      yield* old.run(stay("north", "Ada", 7))
      yield* old.end
      const next = yield* pool(v2)
      assert.deepInclude(yield* next.run(visit("north", "Ada", { points: 1 })), { seat: 1, points: { 1: 8 } })
      yield* next.end

      const careless = yield* pool(v1)
      assert.propertyVal(yield* Effect.flip(careless.run(visit("north", "Ada", { points: 1 }))), "reason", "outdated")
      yield* careless.end
      const undoing = yield* pool(v1, 1, { undoVersion: 2 })
      assert.deepInclude(yield* undoing.run(visit("north", "Ada", { points: 10 })), { version: 1, points: { 1: 17 } })
      yield* undoing.end
      assert.deepInclude(yield* (yield* pool(v2)).run(viewOf("north")), { version: 2, points: { 1: 17 } })
    })
  )
)

slow(it)(
  "a sleeping room of a version that is gone wakes at its deadline in the new one",
  withPools(
    Effect.fnUntraced(function*({ effects, pool }) {
      const old = yield* pool(lettersOf(1, sleeping))
      yield* old.run(visit("north", "Ada", { points: 7, afterMs: 40_000 }))
      yield* until(old.rooms, (rooms) => rooms.length === 0)
      yield* old.kill
      const next = yield* pool(lettersOf(2, sleeping))
      yield* until(Effect.succeed(effects), (all) => all.length > 0)
      assert.deepInclude(yield* next.run(viewOf("north")), { version: 2, points: { 1: 7 }, missed: 1 })
      assert.lengthOf(effects, 1)
    })
  )
)

slow(it)(
  "an undo also takes back the rooms that nobody opens",
  withPools(
    Effect.fnUntraced(function*({ lines, pool }) {
      const old = yield* pool(v1)
      yield* old.run(visit("north", "Ada", { points: 7 }))
      yield* old.end
      const bad = yield* pool(lettersOf(2, { migrations: { 1: () => ({ points2: {}, missed: 0, sleptMs: 0 }) } }))
      assert.deepInclude(yield* bad.run(viewOf("north")), { points: {} })
      yield* bad.end
      yield* (yield* pool(v1, 1, { undoVersion: 2 })).end
      assert.match(lines.join("\n"), /update undone.*rooms=1/)
      assert.deepInclude(yield* (yield* pool(v3)).run(viewOf("north")), { version: 3, points: { 1: 7 } })
    })
  )
)

for (const actor of ["player", "spectator"]) {
  slow(it)(
    `a sealed room that nobody takes returns, and a ${actor}'s action that the seal has cancelled stays cancelled`,
    withPools(
      Effect.fnUntraced(function*({ database, machines, pool }) {
        const quick = lettersOf(1, {
          tickRate: 20,
          moves: { play: move(Play, playIn(1)), cheer: moveForEveryone(Schema.Null, (state) => void state.missed++) }
        })
        const cheer = Effect.flatMap(
          GameClient,
          (client) => client.spectatorAction!(RoomId.make("north"), "Bo", { move: "cheer", arg: null })
        )
        const old = yield* pool(quick)
        const [ada, other] = [yield* old.run(stay("north", "Ada", 7)), yield* machines.gateway(quick)]
        yield* old.run(cheer)
        yield* Effect.sleep(1_000)
        const next = yield* pool(v2)
        const { store } = database
        const transfer = store.transfer.bind(store)
        store.transfer = (request) => request.from === request.to && transfer(request)

        machines.lan.network.stick(old.gateway.peerId, old.runners[0].peerId, 200)
        const failure = yield* Effect.fork(
          Effect.flip(actor === "player" ? ada.held.action!(playing({ points: 100 })) : old.run(cheer))
        )
        yield* Effect.sleep(5)
        yield* Effect.fork(next.run(viewOf("north")))
        yield* ada.ended
        yield* Effect.fork(next.kill)
        yield* Effect.sleep(60)
        for (const { group, number } of store.registry.members) {
          if (group.startsWith("v2")) store.commit({ _tag: "say", by: number, what: "leaving" })
        }
        Context.get(old.runners[0].services, KnownRegistry).learn(store.registry)
        yield* other.run(Effect.flatMap(RoomPlacement, ({ attach }) => attach(RoomId.make("north"))))
        yield* Effect.sleep(1_000)
        assert.strictEqual((yield* failure).reason, "cancelled")
        assert.deepInclude(yield* other.run(viewOf("north")), { version: 1, points: { 1: 7 }, missed: 1 })
        yield* other.run(cheer)
        assert.deepInclude(yield* other.run(visit("north", "Ada", { points: 1 })), { points: { 1: 8 }, missed: 2 })
      })
    )
  )
}
