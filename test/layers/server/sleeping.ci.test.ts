import { Clock, Context, Effect } from "effect"
import { assert, it } from "vitest"
import { OwnRooms } from "../../../src/services/clients/OwnRooms.ts"
import { slow } from "../../setup/slow.ts"
import { until } from "./fleet.ts"
import { dayMs, lettersOf, playing, sleeping, stay, viewOf, visit } from "./letters.ts"
import { withPools } from "./pools.ts"

const game = lettersOf(1, sleeping)
const isEmpty = (rooms: ReadonlyArray<unknown>) => rooms.length === 0

it(
  "a room sleeps with its seats, and its deadline fires once after weeks without any runner",
  withPools(
    Effect.fnUntraced(function*({ effects, pool }) {
      const first = yield* pool(game)
      yield* first.run(visit("north", "Ada", { points: 3 }))
      yield* first.run(visit("north", "Bo", { points: 4, afterMs: dayMs }))
      const dueMs = (yield* Clock.currentTimeMillis) + dayMs
      yield* until(first.rooms, isEmpty)
      const [own] = yield* Context.get(first.gateway.services, OwnRooms).of("Bo")
      assert.deepInclude(
        own,
        { room: "north", seat: 2, players: [{ seat: 1, name: "Ada" }, { seat: 2, name: "Bo" }] } as never
      )
      assert.closeTo(own.deadlineAtMs!, dueMs, 1_500)
      yield* first.kill

      yield* Effect.sleep(20 * dayMs)
      const second = yield* pool(game)
      yield* until(Effect.succeed(effects), (all) => all.length > 0)
      yield* until(second.rooms, isEmpty)
      const now = yield* second.run(visit("north", "Bo", { points: 1 }))
      assert.deepInclude(now, { seat: 2, points: { 1: 3, 2: 5 }, missed: 1 })
      assert.closeTo(now.sleptMs, 20 * dayMs, 120_000)
      assert.lengthOf(effects, 1)
    })
  )
)

slow(it)(
  "a sleeping room's deadline fires on time, although its owner has crashed",
  withPools(
    Effect.fnUntraced(function*({ effects, pool }) {
      const { rooms, run, runners } = yield* pool(game, 3)
      const names = ["north", "south", "east", "west"]
      for (const room of names) yield* run(visit(room, "Ada", { points: 1, afterMs: 30_000 }))
      yield* until(rooms, isEmpty)
      yield* runners[0].kill
      yield* Effect.sleep(15_000)
      assert.isEmpty(effects)
      yield* Effect.sleep(10_000)
      assert.sameMembers(effects.map(({ room }) => room), names)
    })
  )
)

slow(it)(
  "a deadline fires if the room was in play when everything crashed",
  withPools(
    Effect.fnUntraced(function*({ effects, pool }) {
      const first = yield* pool(game)
      yield* (yield* first.run(stay("north", "Ada", 1))).held.action!(playing({ points: 1, afterMs: dayMs }))
      yield* Effect.sleep(1_000)
      yield* first.kill
      yield* Effect.sleep(dayMs)
      yield* pool(game)
      // The outage postpones the deadline until two minutes after its end, and the room then has to wake.
      yield* Effect.sleep(119_000)
      assert.isEmpty(effects)
      yield* Effect.sleep(3_000)
      assert.lengthOf(effects, 1)
    })
  )
)

slow(it)(
  "seats and then the room expire, and the expiry is logged",
  withPools(
    Effect.fnUntraced(function*({ database, lines, pool }) {
      const first = yield* pool(game)
      yield* first.run(visit("north", "Ada", { points: 3 }))
      yield* until(first.rooms, isEmpty)
      yield* first.kill
      yield* Effect.sleep(31 * dayMs)
      const second = yield* pool(game)
      yield* until(Context.get(second.gateway.services, OwnRooms).of("Ada"), isEmpty)
      assert.deepInclude(yield* second.run(viewOf("north")), { points: { 1: 3 } })
      yield* second.end
      yield* Effect.sleep(30 * dayMs)
      const third = yield* pool(game)
      yield* until(Effect.succeed(lines), (all) => all.some((line) => /room expired.*room=north/.test(line)))
      assert.match([...database.store.listings.keys()].join(), /^[^,]+\/Øld-\w+$/, "only its copy is listed")
      assert.deepInclude(yield* third.run(visit("north", "Bo", { points: 1 })), { points: { 1: 1 } })
    })
  )
)

slow(it)(
  "the copy of an expired room is deleted after a week",
  withPools(Effect.fnUntraced(function*({ database, pool }) {
    const first = yield* pool(game)
    yield* first.run(visit("north", "Ada", { points: 3 }))
    yield* until(first.rooms, isEmpty)
    yield* first.kill
    yield* Effect.sleep(61 * dayMs)
    const second = yield* pool(game)
    yield* Effect.sleep(5_000)
    yield* second.kill
    yield* Effect.sleep(7 * dayMs)
    yield* (yield* pool(game)).gateway.end
    for (const copies of [1, 0]) {
      yield* Effect.sleep(3_610_000)
      assert.strictEqual(database.store.listings.size, copies)
    }
  }))
)

it(
  "a deadline does not wait behind thousands of overdue rooms",
  withPools(Effect.fnUntraced(function*({ database, effects, pool }) {
    const { run } = yield* pool(game)
    yield* run(visit("north", "Ada", { points: 1, afterMs: 20_000 }))
    yield* Effect.sleep(16_000)
    const [[key, listing]] = database.store.listings
    for (let at = 0; at < 10_000; at++) database.store.listings.set(`${key}-${at}`, { ...listing, wakeAtMs: at })
    yield* Effect.sleep(6_000)
    assert.lengthOf(effects, 1)
  }))
)
