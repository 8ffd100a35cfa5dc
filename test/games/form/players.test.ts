/** Saved data, ratings and teams, as a developer meets them in `game` and in a test room. */
import { rate } from "openskill"
import { expect, it } from "vitest"
import { gameShape } from "../../../src/core/data/Shape.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { Doubles, doublesWith } from "../../matrix/players/game.ts"

const players = ["Ada", "Bo", "Cy", "Di"]
const ratingsIn = (room: { rating(seat: number): number }) => [1, 2, 3, 4].map((seat) => room.rating(seat))

it("rates teams as OpenSkill does, and only in the queue's first match", () => {
  const room = testRoom(Doubles, { players, queued: true, savedData: [{ wins: 4, games: 4, secret: "" }] })
  expect(room.state).toEqual({ 1: 4, 2: 0, 3: 0, 4: 0 })
  room.moves(1).win(1)
  const team = [0, 1].map(() => ({ mu: 25, sigma: 25 / 3 }))
  const [won, lost] = rate([team, team]).map(([one]) => Math.round(40 * one!.mu))
  expect(ratingsIn(room)).toEqual([won, lost, won, lost])
  room.start()
  expect(room.state).toEqual({ 1: 5, 2: 0, 3: 1, 4: 0 })
  room.moves(1).win(2)
  expect(ratingsIn(room)).toEqual([won, lost, won, lost])
  expect(room.leaderboard("wins")[0]).toEqual({ name: "Ada", score: 5 })
})

it("ranks a free-for-all by its scores, and a player who has left last", () => {
  const moves = { win: (_: unknown, ctx: { end(ending: object): void }) => ctx.end({ scores: { 2: 1, 3: 9, 4: 5 } }) }
  const room = testRoom(doublesWith({ queue: { rated: true }, moves }), { players, queued: true })
  room.leave(1)
  Reflect.apply(room.moves(2).win, null, [])
  expect(room.leaderboard("rating").map(({ name }) => name)).toEqual(["Cy", "Di", "Bo", "Ada"])
})

it("gives the match to the last team, and refuses new options in a rated room", () => {
  const lobby = { moves: { again: (_: unknown, ctx: { setOptions(options: object): void }) => ctx.setOptions({}) } }
  const room = testRoom(doublesWith({ lobby }), { players, queued: true })
  room.leave(1)
  room.leave(3)
  expect(room.result).toMatchObject({ winner: null, winners: [2, 4] })
  expect(Reflect.get(room.moves(2), "again")()).toBe("The queue has chosen this room's options.")
})

it("throws for data that does not fit, or is too large", () => {
  const settling = (secret: unknown) => () =>
    testRoom(doublesWith({ settle: (saved: object) => Object.assign(saved, { secret }) }), { players }).moves(1).win(1)
  expect(settling(5)).toThrow("does not match the game's Saved schema")
  expect(settling("x".repeat(5_000))).toThrow("the limit is 4096")
})

it.each([
  [{ queue: { teams: 3 } }, "divide players.max"],
  [{ queue: { botsAfterMs: 1 }, bot: undefined }, "requires bot"],
  [{ queue: { rate: true } }, "has no member \"rate\""],
  [{ queue: { ratedPerDay: 2 } }, "queue.ratedPerDay requires queue.rated"],
  [{ queue: { rated: true, ratedPerDay: 0 } }, "must be an integer from 1, or Infinity"],
  [{ savedDefaults: {} }, "savedDefaults is invalid"],
  [{ Saved: undefined }, "requires Saved"],
  [{ leaderboards: { rating: () => 0 } }, "rename yours"]
])("names the mistake in %o", (changes, mistake) => expect(() => doublesWith(changes)).toThrow(mistake))

it("lets a game gain these members without a new schema hash", () => {
  const none = {
    queue: undefined,
    Saved: undefined,
    savedDefaults: undefined,
    settle: undefined,
    leaderboards: undefined
  }
  expect(gameShape(doublesWith({ ...none, setup: () => ({}) }))).toBe(gameShape(Doubles))
})
