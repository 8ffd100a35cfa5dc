/** No list is cut in silence. */
import { Schema } from "effect"
import assert from "node:assert/strict"
import { it } from "vitest"
import { game, move } from "../../src/entries/games.ts"
import { pageOfReplays } from "../../src/layers/http/page/PageReplays.ts"
import type { Recording } from "../../src/protocol/Journal.ts"
import { roomOf } from "../layers/hosting/backend/api/ids.ts"
import { ada, run, shopFor } from "./backendGame.ts"
import { Guests, withGuests } from "./guests.ts"
import { inModes } from "./inModes.ts"
import { story } from "./ways.ts"

const numbers = (count: number): ReadonlyArray<number> => Array.from({ length: count }, (_, at) => at)

const count = game({
  name: "count",
  State: Schema.Struct({ count: Schema.Int }),
  setup: () => ({ count: 0 }),
  moves: { add: (state) => state.count++ }
})

inModes(it)(["peers", "runners"] as const)(
  "%s: a player's list has every room, the unfinished ones first",
  (way) =>
    withGuests(
      way,
      shopFor(way),
      { onAuth: ({ token }) => ({ id: token! }), onEffect: () => {} },
      async (guests, world) => {
        const rooms = guests.running.backend()
        const ids = await Promise.all(
          numbers(205).map(async (at) => (await rooms.create({ id: roomOf(`${at}`), seats: [{ account: ada }] })).id)
        )
        ids.sort()
        await Promise.all(ids.slice(0, 3).map((id) => rooms.end(id)))
        await world.sleep(1_000)
        const all = await guests.list({ token: ada })
        assert.deepEqual(all.map(({ id }) => id), [...ids.slice(3), ...ids.slice(0, 3)])
        assert.deepEqual(all.slice(-4).map(({ isOver }) => isOver), [false, true, true, true])
        assert.deepEqual(await guests.list({ token: ada, limit: 3, after: all[200] }), all.slice(201, 204))
      }
    )
)

it("a gateway says when its list of open rooms is cut", () =>
  story("runners", count, null, async (running, world) => {
    const guests = new Guests(running, world)
    const watcher = await guests.join({ entrance: 0, room: "first" })
    const open = async (prefix: string, count: number) => {
      for (const at of numbers(count)) await guests.join({ entrance: 1, room: `${prefix}-${at}`, roomList: false })
      await world.sleep(2_500)
    }
    await open("early", 250)
    assert.deepEqual([watcher.rooms.length > 250, watcher.hasMoreRooms], [true, false])
    await open("late", 20)
    assert.deepEqual([watcher.rooms.length < 270, watcher.hasMoreRooms], [true, true])
  }, { nodes: ["A", "gateway 1", "gateway 2"], release: { roomsMax: 1_000 } }))

it("the failures have pages, and name every room that has met an error", () =>
  run("LAN", {
    nodes: ["A"],
    rules: { moves: { add: move(Schema.Int, () => assert.fail("planted")) } },
    tell: async ({ create, rooms, running, world }) => {
      for (const room of ["one", "two"]) await assert.rejects((await running.join(room, { room })).moves.add!(1))
      const [{ alsoIn, id } = assert.fail()] = (await rooms().recordings()).recordings
      assert.deepEqual([id, alsoIn], ["one", ["two"]])

      for (const room of numbers(70).map((at) => roomOf(`${at}`))) {
        await create(room)
        await rooms().send(room, "break", { key: "break" })
      }
      await world.sleep(1_000)
      const first = await rooms().recordings()
      const second = await rooms().recordings({ after: first.next })
      const listed = [...first.recordings, ...second.recordings].map((one) => one.id)
      assert.deepEqual([listed.length, new Set(listed).size, second.next], [71, 71, undefined])
    }
  }))

it("the replays have pages, newest first", () => {
  const all = numbers(70).map((at) => ({ id: `room-${at}`, atMs: 1_000 - (at >> 2) }) as Recording)
  const first = pageOfReplays(all, null)
  const second = pageOfReplays(all.filter((one) => one !== first.recordings.at(-1)), first.next!)
  const listed = [...first.recordings, ...second.recordings]
  assert.deepEqual([new Set(listed), second.next], [new Set(all), undefined])
  assert.deepEqual(listed.map(({ atMs }) => atMs), all.map(({ atMs }) => atMs))
})
