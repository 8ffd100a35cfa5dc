import { strict as assert } from "node:assert"
import { test } from "node:test"
import game from "./game.js"

const begun = game.join(game.join(game.initial(1), 1), 2)

/** The state after the two seats take turns to drop discs into these columns. */
const after = (...columns) => game.step(begun, columns.map((column, at) => ({ seat: 1 + at % 2, input: { column } })))

test("four in a row win, and three do not", () => {
  assert.equal(after(0, 0, 1, 1, 3, 3).winner, null)
  assert.equal(after(0, 0, 1, 1, 3, 3, 2).winner, 1)
})

test("a move out of turn is ignored", () => {
  assert.deepEqual(game.step(begun, [{ seat: 2, input: { column: 0 } }]), begun)
})
