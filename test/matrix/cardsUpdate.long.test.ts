/** A published game moves from `define` to `game` in mid-play. Nodes that run the reader stand in for those of 0.6.0. */
import { assert, describe, it } from "vitest"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import type { GameRoom, Room } from "../../src/browser/client/index.ts"
import { newCards, oldCards } from "../games/form/cardsUpdate.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import { formerGame } from "./formerGame.ts"
import type { Running } from "./harness/Running.ts"
import { inModes } from "./inModes.ts"
import type { Way } from "./modes.ts"
import { story } from "./ways.ts"

const names = ["Ada", "Bo"]

const until = async (world: World, holds: () => boolean): Promise<void> => {
  while (!holds()) await world.sleep(50)
}

/** The old rules have no named moves. */
const sendOld = (room: Room, action: object): Promise<void> => (room as ConnectedRoom).sendMove(action)

const begin = async (running: Running, world: World): Promise<Array<Room>> => {
  const rooms: Array<Room> = []
  for (const name of names) rooms.push(await running.join(name))
  for (const room of rooms) {
    // The update makes these pages outdated.
    room.onError(() => {})
    room.setReady(true)
  }
  await until(world, () => rooms.every(({ match }) => match?.stage === "playing"))
  await sendOld(rooms[0]!, { _tag: "chat", text: "Good luck" })
  return rooms
}

/** Both players bluff, and ask for a suit that the other one holds. The last card cannot be a bluff, so it is played face up. */
const playHand = async (rooms: Array<Room>, world: World): Promise<void> => {
  while (rooms[0]!.view.turn !== null) {
    const room = rooms.find(({ seat, view }) => view.turn === seat)!
    const [card] = room.privateView.hand
    const suit = rooms.find((other) => other !== room)!.privateView.hand[0].slice(-1)
    await sendOld(room, { _tag: "claim", card, suit }).catch(() => sendOld(room, { _tag: "play", card }))
    await world.sleep(200)
  }
}

/** Nodes of two releases do not link, so all restart together. */
const upgrade = (running: Running): Promise<unknown> => {
  running.release = { ...running.release, game: newCards }
  return running.restart(...running.nodes)
}

/** Tabs have reloaded with their nodes. */
const reload = async (way: Way, running: Running, world: World): Promise<Array<GameRoom<typeof newCards>>> => {
  const rooms = await Promise.all(names.map((name) => way === "tabs" ? running.roomOf(name) : running.join(name)))
  await until(world, () => rooms.every(({ privateView, view }) => view?.points !== undefined && privateView !== null))
  return rooms as Array<GameRoom<typeof newCards>>
}

const pointsIn = ({ view }: Room) =>
  Object.fromEntries(Object.keys(view.players).map((seat) => [seat, view.players[seat].points]))

inModes(describe)(["peers", "runners", "tabs"] as const)("a match of the cards template of 0.5.0: %s", (way) => {
  it("continues in mid-turn", () =>
    story(way, formerGame(oldCards), null, async (running, world) => {
      const old = await begin(running, world)
      await world.sleep(3_000)
      const hands = old.map(({ privateView }) => privateView)
      const { chat, seconds, top, turn } = old[0]!.view
      const fromMs = world.nowMs
      await upgrade(running)
      const rooms = await reload(way, running, world)
      const leftMs = rooms[0]!.timeLeft()!
      // Tabs that all close together can lose their last second of plain ticks, in which the old rules counted down.
      assert.isAtMost(leftMs, (way === "tabs" ? seconds + 1 : seconds) * 1_000)
      assert.isAtLeast(leftMs, (seconds - 1) * 1_000 - (world.nowMs - fromMs))
      assert.deepEqual(rooms.map(({ privateView }) => privateView), hands)
      assert.deepEqual([rooms[0]!.view.top, rooms[0]!.turn!.seats], [top, [turn]])
      assert.deepEqual(rooms[1]!.lobby, { chat })
      await world.sleep(leftMs - 500)
      assert.deepEqual(rooms[0]!.turn!.seats, [turn])
      await world.sleep(1_000)
      assert.deepEqual(rooms[0]!.turn!.seats, [rooms[1]!.seat])
      await rooms[1]!.moves.draw!()
      assert.deepEqual(Object.values(rooms[1]!.view.handSizes), [7, 7])
    }, { limitMs: 90_000 }))

  it("continues between hands", () =>
    story(way, formerGame(oldCards), null, async (running, world) => {
      const old = await begin(running, world)
      await playHand(old, world)
      const points = pointsIn(old[0]!)
      const { chat } = old[0]!.view
      await upgrade(running)
      const rooms = await reload(way, running, world)
      assert.deepEqual(rooms.map(({ turn }) => turn!.mine), [false, false])
      assert.isAtMost(rooms[0]!.timeLeft("nextHand")!, 4_000)
      await world.sleep(4_500)
      assert.deepEqual(rooms[0]!.view.points, points)
      assert.deepEqual(rooms[1]!.lobby, { chat })
      assert.deepEqual(rooms.map(({ privateView }) => privateView.hand.length), [6, 6])
      await rooms.find(({ turn }) => turn!.mine)!.moves.draw!()
    }, { limitMs: 90_000 }))
})
