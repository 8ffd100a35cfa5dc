import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { chainInput } from "../../../../src/core/room/InputLedger.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import type { RoomId } from "../../../../src/protocol/Ids.ts"
import { peer } from "../../clients/sessions/memoryGame.ts"
import { ScreenClient } from "../../clients/sessions/sessionClient.ts"
import { eventually, gone, house, ticks, token } from "./gatewayHouse.ts"

describe("WebGateway: sessions", () => {
  it.scoped("only the owner's page is told that it moderates a room", () =>
    Effect.gen(function*() {
      const { gateway } = yield* house()
      const moderates = (link: string) =>
        Effect.promise(async () => {
          const screen = await ScreenClient.open(link)
          const { rooms } = await screen.message("cluster")
          screen.close()
          return rooms.map(({ isOurs }) => isOurs === true)
        })
      assert.deepStrictEqual(yield* moderates(gateway.page), [true])
      assert.deepStrictEqual(yield* moderates(gateway.playersPage), [false])
    }))

  it.scoped("a client gets a welcome, the cluster, a seat, and views that reflect its inputs", () =>
    Effect.gen(function*() {
      const pages = [{ name: "Bo", page: "http://127.0.0.2:8080/#key=00" }]
      const { game, open } = yield* house({ pages })
      const screen = yield* open
      const welcome = yield* Effect.promise(() => screen.message("welcome"))
      assert.deepInclude(welcome, {
        game: "gather",
        tickRate: 60,
        name: "Ada",
        cluster: "test",
        version: protocolVersion
      })
      const cluster = yield* Effect.promise(() => screen.message("cluster"))
      assert.deepStrictEqual(cluster.elsewhere, pages)
      screen.join("main", token(1))
      const seated = yield* Effect.promise(() => screen.message("seated"))
      yield* Effect.promise(() => screen.message("snapshot"))
      screen.say({ _tag: "inputs", epoch: 1, inputs: [[1, { dx: 1, dy: 0 }], [2, { dx: 1, dy: 1 }]] })
      yield* eventually(() => game.rooms.get("main")!.seats.get(seated.seat)!.waiting.size === 2)
      yield* ticks(game, 1)
      const acked = () => screen.receiver.shown?.view.acks[seated.seat]
      yield* Effect.promise(() => screen.until("the inputs' acknowledgement", () => acked()?.[0] === 2))
      assert.strictEqual(acked()?.[1], chainInput(chainInput(0, 1, { dx: 1, dy: 0 }), 2, { dx: 1, dy: 1 }))
      assert.isTrue(screen.messages.some(({ _tag }) => _tag === "delta"))
      assert.deepStrictEqual(game.disputes, [])
    }))

  it.scoped(
    "two spectators get identical bytes, and their views match the game's",
    () =>
      Effect.gen(function*() {
        const { game, open } = yield* house()
        const player = yield* open
        const first = yield* open
        const second = yield* open
        player.join("main", token(1))
        yield* Effect.promise(() => player.message("seated"))
        for (const screen of [first, second]) screen.join("main")
        yield* Effect.promise(() => Promise.all([first.message("snapshot"), second.message("snapshot")]))
        const room = game.rooms.get("main")!
        room.seats.get(1)!.waiting.set(1, { dx: 1, dy: 1 })
        for (let round = 0; round < 20; round++) {
          yield* ticks(game, 1)
          const seq = room.seq
          yield* Effect.promise(() =>
            Promise.all(
              [first, second].map((screen) =>
                screen.until(`event ${seq}`, () => screen.receiver.shown?.view.seq === seq)
              )
            )
          )
        }
        const deltas = (screen: ScreenClient) =>
          screen.frames.filter((_, index) => screen.messages[index]!._tag === "delta").slice(-20).map(String)
        assert.strictEqual(deltas(first).length, 20)
        assert.deepStrictEqual(deltas(first), deltas(second))
        // Only a seat's own client gets its acknowledgements.
        const expected = { ...game.shown(room).view, acks: {} }
        for (const screen of [first, second]) assert.deepStrictEqual(screen.receiver.shown?.view, expected)
      })
  )

  it.scoped("a client without a base requests and gets a full view", () =>
    Effect.gen(function*() {
      const { game, open } = yield* house()
      const screen = yield* open
      screen.join("main")
      yield* Effect.promise(() => screen.message("snapshot"))
      const snapshots = () => screen.messages.filter(({ _tag }) => _tag === "snapshot").length
      // Simulate losing the next delta.
      screen.receiver.reconnect()
      yield* ticks(game, 1)
      yield* Effect.promise(() => screen.until("the snapshot", () => snapshots() === 2))
      assert.include(screen.receptions, "resync")
      yield* ticks(game, 1)
      yield* Effect.promise(() => screen.until("a delta", () => screen.messages.at(-1)!._tag === "delta"))
      assert.strictEqual(screen.receptions.at(-1), "shown")
    }))

  it.scoped("host changes and losses reach the affected clients", () =>
    Effect.gen(function*() {
      const nodes = [{ peerId: peer(1), name: "Ada" }, { peerId: peer(2), name: "Bo" }]
      const { game, open } = yield* house({ nodes, rooms: ["main", "other"] })
      const [here, there] = [yield* open, yield* open]
      here.join("main")
      there.join("other")
      yield* Effect.promise(() => Promise.all([here.message("snapshot"), there.message("snapshot")]))
      game.interrupt()
      yield* Effect.promise(() =>
        here.until(
          "no host",
          () => here.messages.some((told) => told._tag === "changes" && told.details?.host === null)
        )
      )
      game.succeed(peer(2), { cause: "crash", nothingLost: true, failoverMs: 20 }, nodes[0]!)
      game.lose("main" as RoomId, { ticks: 60, scores: [{ name: "Ada", before: 4, after: 2 }] })
      const change = yield* Effect.promise(() => here.message("host-changed"))
      assert.deepInclude({ ...change }, { cause: "crash", nothingLost: true })
      assert.strictEqual(change.epoch as number, 2)
      assert.strictEqual((yield* Effect.promise(() => here.message("lost"))).ticks, 60)
      yield* Effect.promise(() => there.message("host-changed"))
      assert.isUndefined(there.find("lost"))
      yield* Effect.promise(() => here.until("its epoch", () => here.receiver.shown?.epoch === 2))
    }))

  it.scoped("a seat is kept when its client disconnects, and belongs to one client at a time", () =>
    Effect.gen(function*() {
      const { game, open } = yield* house()
      const first = yield* open
      first.join("main", token(1))
      const { seat } = yield* Effect.promise(() => first.message("seated"))
      const second = yield* open
      second.join("main", token(1))
      assert.strictEqual((yield* Effect.promise(() => second.message("seated"))).seat, seat)
      assert.strictEqual((yield* Effect.promise(() => first.message("refused"))).reason, "token")
      const kept = game.rooms.get("main")!.seats.get(seat)!
      assert.isFalse(kept.away)
      // The first client has lost the seat, so its inputs and its disconnect have no effect.
      first.say({ _tag: "inputs", epoch: 1, inputs: [[1, { dx: 1, dy: 0 }]] })
      first.close()
      yield* gone(first)
      second.close()
      yield* eventually(() => kept.away)
      assert.strictEqual(kept.waiting.size, 0)
      const third = yield* open
      third.join("main", token(1))
      assert.strictEqual((yield* Effect.promise(() => third.message("seated"))).seat, seat)
      third.say({ _tag: "leave" })
      yield* eventually(() => game.rooms.get("main")!.seats.size === 0)
    }))

  it.scoped("a full room reports that, and can still be watched", () =>
    Effect.gen(function*() {
      const { game, open } = yield* house()
      const room = game.rooms.get("main")!
      for (let i = 0; i < 16; i++) game.seat(room, String(i), { name: `P${i}`, color: "#000000" })
      const screen = yield* open
      screen.join("main", token(1))
      assert.strictEqual((yield* Effect.promise(() => screen.message("refused"))).reason, "full")
      yield* Effect.promise(() => screen.message("snapshot"))
    }))

  it.scoped("lost or duplicated inputs are detected", () =>
    Effect.gen(function*() {
      const { game, open } = yield* house()
      const screen = yield* open
      screen.join("main", token(1))
      const { seat } = yield* Effect.promise(() => screen.message("seated"))
      yield* Effect.promise(() => screen.message("snapshot"))
      const held = game.rooms.get("main")!.seats.get(seat)!
      screen.say({ _tag: "inputs", epoch: 1, inputs: [[1, { dx: 1, dy: 0 }]] })
      yield* eventually(() => held.waiting.size > 0)
      held.waiting.set(1, { dx: 0, dy: 1 })
      yield* ticks(game, 1)
      yield* eventually(() => game.disputes.length > 0)
    }))
})
