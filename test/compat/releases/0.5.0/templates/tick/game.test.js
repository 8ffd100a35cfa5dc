import { strict as assert } from "node:assert"
import { test } from "node:test"
import game, { field } from "./game.js"

test("a player who reaches the coin scores, and a new coin appears", () => {
  let state = game.join(game.initial(1), 1)
  state = { ...state, players: { 1: { ...state.players[1], x: 3, y: 3 } }, coin: { x: 4, y: 3 } }
  const next = game.step(state, [{ seat: 1, input: { dx: 1, dy: 0 } }])
  assert.ok(next.players[1].score > 0)
  assert.ok(next.coin.x < field.width && next.coin.y < field.height)
})
