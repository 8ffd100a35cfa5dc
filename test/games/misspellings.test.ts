import { assert, it } from "vitest"
import { type AnyGame, define, Gather, Pong, Raftian, Schema } from "../../src/entries/games.ts"
import { misspellings } from "../../src/games/Misspellings.ts"

it.each([
  ["lifeTime", "lifetime"],
  ["predicton", "prediction"],
  ["predictions", "prediction"],
  ["Events", "Event"],
  ["event", "Event"],
  ["migration", "migrations"],
  ["onDeadLine", "onDeadline"],
  ["lateJoin", "match.lateJoin"],
  ["inputDelayTicks", "prediction.inputDelayTicks"]
])("warns that %s is not %s", (given, known) => {
  const game = { ...Raftian, [given]: true }
  assert.deepEqual(misspellings(game), [`"${given}" is ignored. Did you mean "${known}"?`])
})

it.each([["tickrate", "tickRate"], ["onJoin", "join"], ["veiw", "view"], ["steps", "step"], ["seat", "seats"]])(
  "warns that %s leaves %s to its default",
  (given, known) => {
    const game = { ...define({ State: Schema.Int, View: Schema.Int, initial: () => 0 }), [given]: true }
    assert.deepEqual(misspellings(game), [`"${given}" is ignored. Did you mean "${known}"?`])
  }
)

it("warns about mistakes in match, and about true in place of predict", () => {
  const match = { ...Pong.match, latejoin: true, absence: "bot" }
  assert.deepEqual(misspellings({ ...Pong, predict: true, match } as unknown as AnyGame), [
    `"match.latejoin" is ignored. Did you mean "match.lateJoin"?`,
    `"predict" must be a function. Did you mean "prediction"?`,
    `"match.absence" must be a function, such as () => "forfeit".`
  ])
})

it("names every other member that it does not know, and none of the built-in games'", () => {
  for (const game of [Gather, Pong, Raftian] as Array<AnyGame>) {
    assert.deepEqual(misspellings(game), [])
    assert.deepEqual(misspellings({ ...game, deck: [], playerView: () => null } as AnyGame), [
      `"deck" is ignored.`,
      `"playerView" is ignored. Did you mean "privateView"?`
    ])
  }
})
