/** Plays the games that the manual shows. */
import { describe, expect, test } from "vitest"
import chess from "../../docs/examples/chess/game.ts"
import pig from "../../docs/examples/first-game/game.ts"
import meadow from "../../docs/examples/meadow/game.ts"
import dig from "../../docs/fragments/boardgame-port.ts"
import count from "../../docs/fragments/bot.ts"
import sprint from "../../docs/fragments/colyseus-port.ts"
import shop from "../../docs/fragments/commands.ts"
import field from "../../docs/fragments/field.ts"
import deal from "../../docs/fragments/hidden-game.ts"
import teams from "../../docs/fragments/lobby.ts"
import words from "../../docs/fragments/long-match.ts"
import jokers from "../../docs/fragments/migrations.ts"
import race from "../../docs/fragments/race.ts"
import { WithEffect, WithValibot, WithZod } from "../../docs/fragments/schemas.ts"
import ships from "../../docs/fragments/seat-timers.ts"
import { Shop } from "../../docs/fragments/server-effects.ts"
import lowest from "../../docs/fragments/simultaneous.ts"
import Sticks from "../../docs/fragments/turns.ts"
import { game, move } from "../../src/entries/games.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"

const players = ["Ada", "Bo"]
const day = 24 * 60 * 60 * 1000

// Importing a test file adds its tests to this suite.
describe("the tutorial's test", async () => void await import("../../docs/examples/first-game/game.test.ts"))
describe("the shooter's test", async () => void await import("../../docs/examples/shooter/game.test.ts"))
describe("the example of an election", async () => void await import("../../docs/examples/election.test.ts"))

test("Pig is played to its end", () => {
  const room = testRoom(pig, { players })
  for (let turn = 0; turn < 200 && room.result === null; turn++) {
    const moves = room.moves(room.turn![0]!)
    expect(room.view.pot < 10 ? moves.roll(2) : moves.bank()).toBeNull()
  }
  expect(room.view.points[room.result!.winner!]).toBeGreaterThanOrEqual(30)
})

test.each([["Pig", pig], ["Sticks", Sticks]] as const)(
  "every player of %s can leave, each on their turn",
  (_, rules) => {
    const room = testRoom(rules as typeof pig, { players: [...players, "Cleo"] })
    room.leave(1)
    expect(room.turn).toEqual([2])
    room.leave(2)
    expect(room.result).toMatchObject({ winners: [3] })
    room.leave(3)
  }
)

test("simultaneous picks stay secret, and the round ends with the last pick or the timer", () => {
  const picked = (...picks: ReadonlyArray<number>) => {
    const room = testRoom(lowest, { players: [...players, "Cleo"] })
    picks.forEach((pick, at) => room.moves(at + 1).pick(pick))
    return room
  }
  expect(picked(1, 1, 5).result).toMatchObject({ winners: [3] })
  expect(picked(1, 1, 1).result).toMatchObject({ winners: [] })
  const room = picked(4, 2)
  expect([room.view, room.turn, room.privateView(1), room.result]).toEqual([{}, [3], { pick: 4 }, null])
  room.sleep(15_000)
  expect(room.result).toMatchObject({ winners: [2] })
})

test.each([WithEffect, WithZod, WithValibot])("schema library %# enforces the same bounds", (given) => {
  const schema = given as typeof WithEffect
  const mark = move(schema, () => {})
  const room = testRoom(game({ State: schema, setup: () => ({ cell: 0, note: null }), moves: { mark } }), { players })
  expect(room.moves(1).mark({ cell: 8, note: "Hi" })).toBeNull()
  expect(() => room.moves(1).mark({ cell: 9, note: null })).toThrow("cell")
})

test("the port from Colyseus cheers, and resets three seconds after the finish", () => {
  const room = testRoom(sprint, { players })
  room.moves(2).cheer("Go!")
  room.input(1, true)
  room.tick(100)
  room.input(1, false)
  expect([room.view.runners[1]!.x, room.events]).toEqual([100, [{ cheer: "Go!" }]])
  room.tick(61)
  expect(room.view.runners[1]!.x).toBe(0)
})

test("the port from boardgame.io hides the pile, and ends with the gold", () => {
  const room = testRoom(dig, { players })
  expect(room.view).toEqual({ left: 12 })
  room.state.pile = ["sand", "sand", "gold"]
  room.moves(1).dig(2)
  room.moves(2).dig(1)
  expect(room.result).toMatchObject({ winners: [2] })
})

test("a runner keeps running, and collects the coin", () => {
  const room = testRoom(race, { players })
  room.input(1, 1)
  room.tick(19)
  expect(room.view.runners[1]).toEqual({ x: 95, heading: 1, coins: 1 })
})

test("a spectator can chat, but cannot take sticks", () => {
  const room = testRoom(Sticks, { players })
  expect([room.moves(1).take(2), room.moves("Cleo").say("Hi")]).toEqual([null, null])
  expect(room.moves("Cleo").take(1)).not.toBeNull()
  expect(room.view).toEqual({ sticks: 19, chat: ["Cleo: Hi"] })
})

test("a ship respawns, unless its player has left", () => {
  const room = testRoom(ships, { players })
  for (const seat of [1, 2]) room.moves(seat).crash()
  room.leave(1)
  room.sleep(3_000)
  expect(room.view.health).toEqual({ 1: 0, 2: 3 })
})

test("each player sees a hand, and nobody sees the deck", () => {
  const room = testRoom(deal, { players })
  expect(room.view).toEqual({ cardsLeft: 42 })
  expect(room.privateView(2).hand).toHaveLength(5)
})

test("the first player starts a match with the lobby's choices", () => {
  const room = testRoom(teams, { players: [...players, "Cleo"], start: false })
  room.moves(2).team("blue")
  room.moves(2).rounds(5)
  room.ready(2)
  expect([room.moves(2).start(), room.moves(1).start()]).toEqual(["Ask the first player.", null])
  expect(room.view).toEqual({ teams: { 2: "blue" }, roundsLeft: 5 })
})

test("a turn of a long match passes after a day", () => {
  const room = testRoom(words, { players })
  expect(room.moves(1).play("cat")).toBeNull()
  room.sleep(day)
  expect([room.turn, room.effects.length]).toEqual([[1], 2])
})

test("a chess player who runs out of bought days loses", () => {
  const room = testRoom(chess, { players })
  room.moves(1).play("e4")
  room.state.extraDays[2] = 1
  room.sleep(3.5 * day)
  expect(room.result).toBeNull()
  room.sleep(day)
  expect(room.result).toMatchObject({ winners: [1] })
})

test("commands and answers change the state", () => {
  const paid = testRoom(shop)
  paid.join("Ada", { id: "u1" })
  expect(paid.command({ account: "u1", coins: 3 })).toBeNull()
  expect([paid.view.coins, paid.summary(1)]).toEqual([{ 1: 3 }, 3])
  const room = testRoom(Shop, { players })
  room.moves(1).buy()
  room.answer({ ok: true, value: { coins: 7 } })
  expect(room.view).toEqual({ 1: { swords: 1, coins: 7 } })
})

test("a match crosses two versions", () => {
  const room = testRoom(jokers, { players, saved: { version: 1, state: { points: { 1: 4 } } } })
  expect(room.view).toEqual({ scores: { 1: 4 }, jokers: 0 })
})

test("the bot moves once, and then waits for another player", () => {
  const room = testRoom(count, { players })
  room.addBot(2)
  room.tick(400)
  expect(room.view).toEqual({ count: 2, lastSeat: 2 })
})

test("a player walks through the meadow", () => {
  const room = testRoom(meadow, { players })
  room.input(1, { dx: 1, dy: 0 })
  room.tick(10)
  expect(room.privateView(1).me.x).toBe(2100)
})

test("the shared field's predict agrees with its step", () => {
  const room = testRoom(field, { players })
  const predicted = field.predict!(room.view, 1, [1])
  room.input(1, 1)
  room.tick(1)
  expect(room.view).toEqual({ 1: { x: 5, heading: 1 }, 2: { x: 0, heading: 0 } })
  expect(predicted).toEqual(room.view)
})
