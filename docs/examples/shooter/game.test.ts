import { testRoom } from "hostless/testkit"
import { expect, test } from "vitest"
import game, { pointsOf } from "./game.ts"

test("a shot counts where its player saw the target", () => {
  const room = testRoom(game, { players: ["Ada", "Bo"] })
  room.input(2, 1)
  room.tick(10)
  const [x, y] = pointsOf(room.view)[2]!
  room.tick(3)
  room.delay(1, 100)
  room.moves(1).fire([x!, y!])
  expect(room.view[1]!.hits).toBe(1)
})
