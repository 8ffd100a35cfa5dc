import { testRoom } from "hostless/testkit"
import { expect, test } from "vitest"
import game from "./game.ts"

test("players take turns", () => {
  const room = testRoom(game, { players: ["Ada", "Bo"] })
  room.moves(1).add(3)
  expect(room.moves(1).add(1)).toBe("It is not your turn.")
  room.moves(2).add(2)
  expect(room.view.count).toBe(5)
})
