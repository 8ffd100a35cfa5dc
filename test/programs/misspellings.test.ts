import { assert, it } from "vitest"
import arena from "../../program/templates/arena/game.ts"
import cards from "../../program/templates/cards/game.ts"
import duel from "../../program/templates/duel/game.ts"
import { type AnyGame, Gather, Pong, Raftian } from "../../src/games/index.ts"
import { misspellings } from "../../src/programs/rules/Misspellings.ts"

it.each([
  ["lifeTime", "lifetime"],
  ["predicton", "prediction"],
  ["predictions", "prediction"],
  ["Events", "Event"],
  ["event", "Event"],
  ["migration", "migrations"],
  ["onDeadLine", "onDeadline"]
])("warns that %s is not %s", (given, known) => {
  const game = { ...Raftian, [given]: true }
  assert.deepEqual(misspellings(game), [`"${given}" is ignored. Did you mean "${known}"?`])
})

it("leaves a game's own members alone", () => {
  for (const game of [Gather, Pong, Raftian, arena, cards, duel] as Array<AnyGame>) {
    assert.deepEqual(misspellings({ ...game, title: "", levels: [], deck: [], box: 1 } as AnyGame), [])
  }
})
