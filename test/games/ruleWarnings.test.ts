import { Schema } from "effect"
import { afterEach, assert, it, vi } from "vitest"
import { type AnyGame, game as gameOf, Gather, Maths, Pong } from "../../src/entries/games.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"

afterEach(() => vi.restoreAllMocks())

const counter = (rules: object): AnyGame =>
  gameOf({ State: Schema.Struct({ n: Schema.Number }), setup: () => ({ n: 0 }), scores: () => ({}), ...rules })

const warningsOf = (game: AnyGame): ReadonlyArray<string> => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {})
  const room = testRoom(game, { players: ["Ada", "Bo"] })
  room.tick(3)
  assert.isDefined(room.view)
  return warn.mock.calls.map(([text]) => text)
}

it.each(
  [
    ["step", "Math.sin()", () => Math.sin(1)],
    ["join", "Math.pow()", () => Math.pow(2, 0.3)],
    ["step", "Math.log2()", () => Math.log2(3)],
    ["step", "performance.now()", () => performance.now()],
    ["view", "Math.random()", () => Math.random()],
    ["view", "Date.now()", () => Date.now()],
    ["view", "new Date()", () => new Date().getTime()]
  ] as const
)("warns once, with the line, that %s calls %s", (rule, source, draw) => {
  const warnings = warningsOf(counter({ [rule]: (state) => rule === "view" ? { n: draw() } : void (state.n = draw()) }))
  assert.lengthOf(warnings, 1)
  assert.include(warnings[0], `${rule} calls ${source}, at `)
  assert.match(warnings[0]!, /ruleWarnings\.test\.ts:\d+:\d+/)
})

it("leaves deterministic rules alone, and restores the globals even if a rule throws", () => {
  const globals = () => [Math.random, Math.sin, Date, Date.now, performance.now]
  const before = globals()
  const dated = counter({ step: (state) => state.n = new Date(state.n).getTime() + Date.UTC(1970, 0) })
  const exact = counter({
    step: (state) => state.n = Maths.sin(9) + Maths.pow(2, 0.3) + Maths.exp(2) + Maths.atan2(1, Math.sqrt(2))
  })
  for (const game of [Gather, Pong, dated, exact]) assert.isEmpty(warningsOf(game))
  assert.throws(() => warningsOf(counter({ step: () => assert.fail("broken") })), "broken")
  assert.deepEqual(globals(), before)
})
