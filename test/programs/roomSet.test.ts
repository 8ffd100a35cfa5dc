/** The names that `--set` accepts. */
import { Effect, Schema } from "effect"
import { assert, it } from "vitest"
import { game } from "../../src/entries/games.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import * as RoomSet from "../../src/programs/rules/RoomSet.ts"
import type { RoomOptions } from "../../src/protocol/Match.ts"
import { Pong } from "../../src/showcase/games/pong/Pong.ts"

const gameWith = (Options: Schema.Schema.AnyNoContext): AnyGame =>
  game({
    name: "pong",
    State: Schema.Struct({}),
    setup: () => ({}),
    players: { min: 1, max: 2 },
    Options,
    defaults: { goal: 3 }
  })
const accepted = (game: AnyGame, given: RoomOptions): RoomOptions | null => Effect.runSync(RoomSet.check(game, given))
const refusal = (game: AnyGame, given: RoomOptions): string =>
  Effect.runSync(Effect.flip(RoomSet.check(game, given))).detail

const Options = Schema.Struct({ goal: Schema.Int, timeLimit: Schema.optional(Schema.Int) })

it.each<[string, Schema.Schema.AnyNoContext]>([
  ["a struct", Options],
  ["a filtered struct", Options.pipe(Schema.filter(({ goal }) => goal > 0))],
  ["a union", Schema.Union(Schema.Struct({ goal: Schema.Null }), Options)]
])("names a misspelt option of %s, and accepts one that has no default", (_, schema) => {
  const game = gameWith(schema)
  assert.include(refusal(game, { gaol: 5 }), `pong has no room option "gaol". Did you mean "goal"? Its options`)
  assert.include(refusal(game, { goal: 5, colour: "red" }), `no room option "colour". Its options`)
  assert.deepEqual(accepted(game, { timelimit: 9 }), { goal: 3, timeLimit: 9 })
})

it("names a misspelt option of a built-in game", () => {
  assert.include(refusal(Pong, { ponts: 5 }), `"ponts". Did you mean "points"?`)
})

it("accepts any name if the schema does", () => {
  const game = gameWith(Schema.Record({ key: Schema.String, value: Schema.Int }))
  assert.deepEqual(accepted(game, { other: 1 }), { goal: 3, other: 1 })
})
