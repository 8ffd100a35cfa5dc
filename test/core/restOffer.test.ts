import { assert, it } from "vitest"
import { restingOf } from "../../src/core/client/session/RestOffer.ts"
import { define, games, Schema } from "../../src/entries/games.ts"

const match = {
  Options: Schema.Struct({}),
  defaults: {},
  players: () => ({ min: 2, max: 2 }),
  absence: () => "forfeit"
}
const turns = (more: object) =>
  define(
    { name: "turns", State: Schema.Int, Action: Schema.Int, initial: () => 0, onAction: () => 1, ...more } as never
  )

it("a node offers a rest only where nothing depends on quick keepalives", () => {
  assert.deepEqual(restingOf(turns({}), 500, 15_000), { restMs: 3_000, pauses: false })
  assert.deepEqual(restingOf(turns({ match }), 500, 15_000), { restMs: 3_000, pauses: true })
  assert.equal(restingOf(turns({ match: { ...match, pauseWhenAway: false } }), 500, 8_000)?.restMs, 2_000)
  assert.isNull(restingOf(turns({ match }), 800, 15_000), "an explicit freezeAfterMs")
  assert.isNull(restingOf(turns({ match }), 500, 3_000), "a seat that is kept only briefly")
  assert.isNull(restingOf(games["pong"]!, 500, 15_000), "a game with step")
})
