import { strict as assert } from "node:assert"
import { test } from "node:test"
import game, { rules } from "./game.js"

const begun = game.join(game.join(game.initial(1), 1), 2)

test("a player who keeps running off the ice loses the match", () => {
  let state = game.step(begun, [{ seat: 1, input: { dx: -1, dy: 0 } }])
  for (let tick = 0; tick < 10_000 && !game.outcome(state).over; tick++) state = game.step(state, [])
  assert.equal(game.outcome(state).winner, 2)
  assert.equal(state.players[2].score, rules.pointsToWin)
})

test("the last remaining player wins", () => {
  assert.equal(game.outcome(game.leave(begun, 2)).winner, 1)
})
