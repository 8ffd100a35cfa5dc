/** `room.onEvent`, in virtual time. test/matrix follows events through a failover on every engine. */
import { Effect, Stream } from "effect"
import { assert, it, vi } from "vitest"
import type { Room } from "../../../../src/browser/client/index.ts"
import { type AnyGame, Gather } from "../../../../src/entries/games.ts"
import * as GameEvents from "../../../../src/layers/clients/GameEvents.ts"
import { mainRoom, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { promise } from "../../tab/evenings/World.ts"
import { Bells, bellsWith, PredictedBells } from "./bells.ts"
import { atTable, textOf } from "./table.ts"

const story = (title: string, game: AnyGame, tell: Parameters<typeof atTable>[1]) => it(title, atTable(game, tell))

const listen = (room: Room<typeof Bells>) => {
  const heard: Array<string> = []
  room.onEvent((event) => heard.push(event.type === "ring" ? event.text : "welcome"), {
    onGap: () => heard.push("gap")
  })
  room.onRollback(() => heard.push("rollback"))
  return heard
}

const ring = (room: Room<typeof Bells>, text: string, to?: number) =>
  room.moves.ring({ text, times: 1, ...(to !== undefined && { to }) })

for (const [kind, game] of Object.entries({ secrets: Bells, prediction: PredictedBells })) {
  story(
    `with ${kind}, a client catches up after a short absence, and reports a gap after a long one`,
    game,
    async (table, world) => {
      const [{ room }, away] = [await table.join(0), await table.join(1)]
      const heard = listen(away.room)
      const during = async (rings: () => Promise<unknown>) => {
        away.wire.isDown = true
        away.wire.cut()
        await rings()
        away.wire.isDown = false
        await world.sleep(6_000)
      }
      const to = kind === "secrets" ? away.room.seat! : undefined
      await during(() => Promise.all([ring(room, "a"), ring(room, "b", to), ring(room, "c")]))
      assert.deepEqual(heard.splice(0).filter((text) => to !== undefined || text !== "welcome"), [
        ...to === undefined ? [] : ["welcome"],
        "a",
        "b",
        "c"
      ])
      await during(() => room.moves.ring({ text: "x", times: 1_100 }))
      assert.deepEqual(heard, ["gap", ...Array(1_024).fill("x")])
    }
  )
}

story(
  "a reloaded page gets no event again, and a very late first listener is told of the gap",
  Bells,
  async (table, world) => {
    const first = await table.join(0)
    await ring(first.room, "old", first.room.seat!)
    await world.sleep(3_000)
    const tardy = listen(first.room)
    await world.sleep(10)
    first.room.close()
    const { room } = await table.join(0, { storage: first.storage })
    const heard: Array<unknown> = []
    room.onEvent(() => assert.fail("removed"))()
    room.onEvent((event, info) => heard.push([event, info.predicted, info.tick > 60, room.view]))
    await ring(room, "new")
    await world.sleep(100)
    assert.deepEqual([tardy, heard], [["gap"], [[{ type: "ring", number: 2, text: "new" }, false, true, 2]]])
  }
)

story("after a rollback, a client gets the events of the play that continues", Bells, async (table, world) => {
  const [{ room: loser }, { room: winner }] = [await table.join(0), await table.join(1)]
  const heard = [listen(loser), listen(winner)]
  await ring(loser, "before")
  table.running.cut("A")
  await world.sleep(4_000)
  await Promise.all([ring(loser, "undone"), ring(winner, "kept")])
  table.running.heal()
  await world.sleep(15_000)
  assert.sameMembers(heard[0]!.splice(3), ["rollback", "kept"])
  assert.deepEqual(heard, [["welcome", "before", "undone"], ["welcome", "before", "kept"]])
})

story("a new room of the same name begins with a gap", Bells, async (table, world) => {
  const { room } = await table.join(0)
  const heard = listen(room)
  const ended = new Promise((resolve) => room.onError(resolve))
  await ring(room, "old")
  await Promise.allSettled([room.moves.crack(), ended])
  await world.sleep(3_000)
  await room.join()
  await ring(room, "new")
  assert.deepEqual(heard, ["welcome", "old", "gap", "welcome", "new"])
})

story("with secrets, a seat's event is never on another client's wire", Bells, async (table, world) => {
  // With another schema than its node's, a client gets MessagePack, in which a text can be found.
  const game = bellsWith({ ahead: undefined })
  const clients = [await table.join(0, { game }), await table.join(1, { game })]
  clients.push(await table.join(2, { game, spectate: true }))
  await ring(clients[1]!.room, "for the first", clients[0]!.room.seat!)
  await ring(clients[1]!.room, "for everyone")
  for (const { wire } of clients) wire.cut()
  await world.sleep(3_000)
  const has = (text: string) => clients.map(({ wire }) => wire.received.some((body) => textOf(body).includes(text)))
  assert.deepEqual([has("for the first"), has("for everyone")], [[true, false, false], [true, true, true]])
})

story("an Effect program on a node gets its seat's events", Bells, async (table, world) => {
  const { room } = await table.join(1)
  const client = table.running.service("A", GameClient)
  const player = { token: "1".repeat(32) as SeatToken, profile: { name: "Bot", color: "#e8503a" } }
  const held = await promise(world, client.take(mainRoom, player))
  const all = Stream.runCollect(Stream.take(GameEvents.stream(mainRoom, held), 2))
  const items = promise(world, Effect.provideService(all, GameClient, client))
  await world.sleep(100)
  await Promise.all([ring(room, "a", room.seat!), ring(room, "b", held.seat), ring(room, "c")])
  assert.deepEqual(Array.from(await items, (item) => item._tag === "event" && item.event), [
    { type: "ring", number: 2, text: "b" },
    { type: "ring", number: 3, text: "c" }
  ])
})

story(
  "a listener in a game without events gets a warning, so that an adapter can listen to any game",
  Gather,
  async (table) => {
    const { room } = await table.join(0, { room: "hall" })
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {})
    room.onEvent(() => {})
    assert.deepEqual(warn.mock.calls, [["hostless: this game defines no Event."]])
    warn.mockRestore()
  }
)

story("a misspelt option of onEvent is refused", Bells, async (table) => {
  const { room } = await table.join(0, { room: "hall" })
  assert.throws(() => room.onEvent(() => {}, { predict: true } as object), "but not predict")
})
