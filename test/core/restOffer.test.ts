import { assert, it } from "vitest"
import { restingOf } from "../../src/core/client/session/RestOffer.ts"
import { game, games, Schema } from "../../src/entries/games.ts"

const match = { players: { min: 2, max: 2 }, pauseWhenAway: true }
const turns = (more: object) =>
  game({ State: Schema.Struct({}), setup: () => ({}), moves: { pass: () => {} }, ...more })

it("a node offers a rest only where nothing depends on quick keepalives", () => {
  assert.deepEqual(restingOf(turns({}), 500, 15_000), { restMs: 3_000, pauses: false })
  assert.deepEqual(restingOf(turns(match), 500, 15_000), { restMs: 3_000, pauses: true })
  assert.equal(restingOf(turns({ ...match, pauseWhenAway: false }), 500, 8_000)?.restMs, 2_000)
  assert.isNull(restingOf(turns(match), 800, 15_000), "an explicit freezeAfterMs")
  assert.isNull(restingOf(turns(match), 500, 3_000), "a seat that is kept only briefly")
  assert.isNull(restingOf(games["pong"]!, 500, 15_000), "a game with step")
})
