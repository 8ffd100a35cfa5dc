/** A saved game either takes effect in the running node, or asks for a restart. */
import { Schema } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, it } from "vitest"
import type { AnyGame } from "../../src/games/Game.ts"
import * as Reloading from "../../src/programs/rules/Reloading.ts"
import { temporaryDirectory } from "../journeys/process/nodes.ts"
import { tallyOf } from "../layers/node/mesh/tally.ts"

const tally: AnyGame = tallyOf()
const match = { Options: Schema.Struct({}), defaults: {}, players: () => ({ min: 1, max: 2 }), absence: () => "bot" }
const same = (state: unknown) => state

const reloaded = (before: object, after: object) =>
  new Promise<{ game: AnyGame; said: string }>((resolve) => {
    const directories = [temporaryDirectory()]
    const file = join(directories[0]!, "game.js")
    const loaded = (members: object) => ({ game: { ...tally, ...members }, directories })
    const game = Reloading.follow(file, loaded(before), async () => loaded(after), String, (said) => {
      resolve({ game, said })
    })
    writeFileSync(file, "")
  })

it.each<[string, object, object]>([
  ["lifetime", { lifetime: { roomMs: 1_000 } }, { lifetime: { roomMs: 2_000 } }],
  ["onDeadline", {}, { onDeadline: same }],
  ["onWake", { onWake: same }, {}],
  ["onSpectatorAction", {}, { onSpectatorAction: same }],
  ["match", { match }, { match: { ...match, pauseWhenAway: false } }],
  ["match", { match }, { match: { ...match, Options: Schema.Struct({ size: Schema.optional(Schema.Int) }) } }],
  ["Input, tickRate", {}, { tickRate: 7, Input: Schema.Literal("other") }]
])("a change of %s needs a restart (%#)", async (names, before, after) => {
  assert.equal((await reloaded(before, after)).said, `game.js has changed ${names}. Restart to apply that.`)
})

it("a running game gets the new rules of its matches, and may gain away and back", async () => {
  const next = { ...match, Options: Schema.Struct({}), players: () => ({ min: 2, max: 2 }), absence: () => "forfeit" }
  const { game, said } = await reloaded({ match }, { match: next, away: same, back: same })
  assert.match(said, /^Reloaded game.js/)
  assert.deepEqual([game.match!.players({}).min, game.match!.absence({})], [2, "forfeit"])
})

it.each(["onDeadline", "onWake"] as const)("a running game gets the new %s", async (name) => {
  const { game } = await reloaded({ [name]: same }, { [name]: (state: object) => ({ ...state, mark: 7 }) })
  assert.equal(game[name]!(tally.initial(1), 1_000).mark, 7)
})
