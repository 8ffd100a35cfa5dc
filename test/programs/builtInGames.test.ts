import { assert, test } from "vitest"
import * as entry from "../../src/entries/games.ts"
import { gamesApi } from "../../src/entries/GamesApi.ts"
import * as BuiltInGames from "../../src/programs/node/BuiltInGames.ts"

test("the commands know each built-in game by its own name", () => {
  assert.deepEqual<unknown>(BuiltInGames.names, Object.keys(entry.games))
  assert.deepEqual<unknown>(BuiltInGames.names, Object.values(entry.games).map(({ name }) => name))
})

test("the part of hostless/games that a server loads at once has the same values as the whole", () => {
  for (const [name, value] of Object.entries(gamesApi)) assert.strictEqual(value, Reflect.get(entry, name), name)
})
