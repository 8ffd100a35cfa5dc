import { testRoom } from "hostless/testkit"
import { strict as assert } from "node:assert"
import { test } from "node:test"
import game from "./game.js"

test("a player who reaches the coin scores, and a new coin appears", () => {
  const room = testRoom(game, { players: ["Ada"] })
  Object.assign(room.state.players[1], { x: 3, y: 3 })
  room.state.coin = { x: 4, y: 3 }
  room.input(1, { dx: 1, dy: 0 })
  room.tick()
  assert.equal(room.view.players[1].score, 1)
  assert.notDeepEqual(room.view.coin, { x: 4, y: 3 })
})
