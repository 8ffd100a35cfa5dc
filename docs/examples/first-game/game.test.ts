import { testRoom } from "hostless/testkit"
import { expect, test } from "vitest"
import game from "./game.ts"

test("the turn passes after 20 seconds, or when its player leaves", () => {
  const room = testRoom(game, { players: ["Ada", "Bo", "Cleo"] })
  expect(room.moves(2).roll(1)).toBe("It is not your turn.")
  room.sleep(20_000)
  expect(room.turn).toEqual([2])
  room.leave(2)
  expect(room.turn).toEqual([3])
})

test("banking 30 points wins", () => {
  const room = testRoom(game, { players: ["Ada", "Bo"] })
  room.state.pot = 30
  room.moves(1).bank()
  expect(room.result?.winner).toBe(1)
})
