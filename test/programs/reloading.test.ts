/** A saved game either takes effect in the running node, or asks for a restart. */
import { Schema } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, it } from "vitest"
import { move, moveForEveryone } from "../../src/entries/games.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import * as Reloading from "../../src/programs/rules/Reloading.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"
import { temporaryDirectory } from "../journeys/process/nodes.ts"
import { tallyOf } from "../layers/node/mesh/tally.ts"
import type { Definition } from "../setup/definition.ts"

const lobby = { players: { min: 1, max: 2 }, Options: Schema.Struct({}), defaults: {} }
const same = (): void => {}

const reloaded = (before: Definition, after: Definition) =>
  new Promise<{ game: AnyGame; said: string }>((resolve) => {
    const directories = [temporaryDirectory()]
    const file = join(directories[0]!, "game.js")
    const loaded = (members: Definition) => ({ game: tallyOf(members), directories })
    const game = Reloading.follow(file, loaded(before), async () => loaded(after), String, (said) => {
      resolve({ game, said })
    })
    writeFileSync(file, "")
  })

it.each<[string, Definition, Definition]>([
  ["lifetime", { lifetime: { roomMs: 1_000 } }, { lifetime: { roomMs: 2_000 } }],
  ["timers", {}, { timers: { turn: same } }],
  ["onWake", { onWake: same }, {}],
  ["moves", { moves: { cheer: move(Schema.Int, same) } }, { moves: { cheer: moveForEveryone(Schema.Int, same) } }],
  ["pauseWhenAway, step", lobby, { ...lobby, pauseWhenAway: false }],
  ["Options", lobby, { ...lobby, Options: Schema.Struct({ size: Schema.optional(Schema.Int) }) }],
  ["Input, tickRate", {}, { tickRate: 7, Input: Schema.Literal("other") }]
])("a change of %s needs a restart (%#)", async (names, before, after) => {
  assert.equal((await reloaded(before, after)).said, `game.js has changed ${names}. Restart to apply that.`)
})

it("a running game gets the new rules of its matches, and may gain away and back", async () => {
  const before = {
    ...lobby,
    players: () => ({ min: 1, max: 2 }),
    absence: () => "bot" as const,
    away: undefined,
    back: undefined
  }
  const { game, said } = await reloaded(before, {
    ...lobby,
    players: () => ({ min: 2, max: 2 }),
    absence: () => "forfeit"
  })
  assert.match(said, /^Reloaded game.js/)
  assert.deepEqual([game.match!.players({}).min, game.match!.absence({})], [2, "forfeit"])
})

it.each<[string, (rule: (state: { mark: number }) => void) => Definition]>([
  ["timer", (turn) => ({ timers: { turn }, join: (_state, ctx) => ctx.after(5_000, "turn") })],
  ["onWake", (onWake) => ({ onWake })]
])("a running game gets the new %s", async (_, using) => {
  const lasting = { lifetime: { roomMs: 60_000 }, step: same }
  const marking = using((state) => void (state.mark = 7))
  const { game } = await reloaded({ ...lasting, ...using(same) }, { ...lasting, ...marking })
  const room = testRoom(game as ReturnType<typeof tallyOf>, { players: ["Ada"] })
  room.sleep(10_000)
  assert.equal(room.state.mark, 7)
})
