import { Schema } from "effect"
import { afterEach, assert, it, vi } from "vitest"
import { announce, type AnyGame, define, Gather, Maths, Pong } from "../../src/entries/games.ts"
import { testRoom } from "../../src/tools/testkit/index.ts"

afterEach(() => vi.restoreAllMocks())

const counter = (rules: Partial<AnyGame>): AnyGame =>
  define({
    name: "counter",
    version: 1,
    tickRate: 30,
    ordering: "tick",
    seats: { min: 1, max: 2 },
    State: Schema.Struct({ n: Schema.Number }),
    Input: Schema.Null,
    Event: Schema.Literal("hit"),
    initial: () => ({ n: 0 }),
    join: (state) => state,
    leave: (state) => state,
    step: (state) => state,
    view: (state) => state,
    outcome: () => ({ standings: [], winner: null, over: false }),
    ...rules as object
  })

const warningsOf = (game: AnyGame): ReadonlyArray<string> => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {})
  testRoom(game, { players: ["Ada", "Bo"] }).tick(3)
  return warn.mock.calls.map(([text]) => text)
}

it.each(
  [
    ["step", "Math.random()", () => Math.random()],
    ["initial", "Math.random()", () => Math.random()],
    ["step", "Math.sin()", () => Math.sin(1)],
    ["join", "Math.pow()", () => Math.pow(2, 0.3)],
    ["step", "Math.log2()", () => Math.log2(3)],
    ["join", "Date.now()", () => Date.now()],
    ["step", "new Date()", () => new Date().getTime()],
    ["step", "performance.now()", () => performance.now()]
  ] as const
)("warns once, with the line, that %s calls %s", (rule, source, draw) => {
  const warnings = warningsOf(counter({ [rule]: () => ({ n: draw() }) }))
  assert.lengthOf(warnings, 1)
  assert.include(warnings[0], `${rule} calls ${source}, at `)
  assert.match(warnings[0]!, /ruleWarnings\.test\.ts:\d+:\d+/)
})

it("warns about a field that is set on the result of a command, because it is lost", () => {
  const warnings = warningsOf(counter({ step: (state) => ({ ...announce(state, "hit"), n: 1 }) }))
  assert.lengthOf(warnings, 1)
  assert.include(warnings[0], "step sets n on the result of a command")
})

it("leaves deterministic rules alone, and restores the globals even if a rule throws", () => {
  const globals = () => [Math.random, Math.sin, Date, Date.now, performance.now]
  const before = globals()
  const dated = counter({ step: ({ n }) => announce({ n: new Date(n).getTime() + Date.UTC(1970, 0) }, "hit") })
  const exact = counter({
    step: () => ({ n: Maths.sin(9) + Maths.pow(2, 0.3) + Maths.exp(2) + Maths.atan2(1, Math.sqrt(2)) })
  })
  for (const game of [Gather, Pong, dated, exact]) assert.isEmpty(warningsOf(game))
  assert.throws(() => warningsOf(counter({ step: () => assert.fail("broken") })), "broken")
  assert.deepEqual(globals(), before)
})

it("refuses a command from initial", () =>
  assert.throws(() => counter({ initial: () => announce({ n: 0 }, "hit") }), "initial cannot return a command"))
