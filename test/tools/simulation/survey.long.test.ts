/** Generated moves find rules that refuse everything, games that get stuck, and states that break the game's invariant. */
import { assert, it } from "vitest"
import { Cursor } from "../../../src/core/host/recording/Cursor.ts"
import { recordedFailure } from "../../../src/core/host/recording/Failures.ts"
import { type AnyGame, game, move, Schema } from "../../../src/entries/games.ts"
import { mainRoom } from "../../../src/protocol/Ids.ts"
import { findDeadEnd } from "../../../src/tools/simulation/moves/DeadEnds.ts"
import { Referee } from "../../../src/tools/simulation/moves/Referee.ts"
import { search } from "../../../src/tools/simulation/moves/Search.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import type { Definition } from "../../setup/definition.ts"
import { template } from "../../setup/templates.ts"

const surveyed = (rules: AnyGame) => {
  const referee = new Referee(rules, 1e12)
  const { finding, survey } = search(referee, { seed: 1, movesMax: 4_000, room: null, hasTime: () => true })
  return { finding, counts: survey.counts, deadEnd: finding ? null : findDeadEnd(referee, survey, () => true) }
}

/** The turn stays with a player who leaves. */
const turns = (changes: object = {}): AnyGame =>
  game({
    State: Schema.Struct({ turn: Schema.Int, passes: Schema.Int }),
    setup: () => ({ turn: 1, passes: 0 }),
    moves: {
      pass: (state, ctx) => {
        if (state.turn !== ctx.seat) ctx.refuse("Not your turn.")
        state.turn = ctx.next(state.turn)
        state.passes++
      },
      cheat: move(Schema.Int, (_state, _amount, ctx) => ctx.refuse("Never."))
    },
    ...changes
  })

type Add = NonNullable<Definition["moves"]>[string]

const counter = (add: Add, members: Definition = {}): AnyGame =>
  game({ State: Schema.Any, setup: () => ({ count: 0 }), moves: { add }, ...members as {} })

it("counts each kind of move, with the reason for its refusal", () => {
  const { cheat, pass } = surveyed(turns()).counts
  assert.deepInclude(cheat, { accepted: 0, reason: "Never." })
  assert.isAbove(pass!.accepted, 0)
  assert.isAbove(pass!.tried, pass!.accepted)
  assert.deepInclude(surveyed(counter((_state, ctx) => ctx.refuse("No."))).counts["add"], {
    accepted: 0,
    reason: "No."
  })
})

it.each([
  ["a drop-in game", {}],
  ["a match", { players: { min: 2, max: 4 } }],
  ["a game that ticks", { step: (state: { passes: number }) => void state.passes++, tickRate: 2 }]
])("finds the turn of a player who has left, in %s", (_, changes) => {
  const { deadEnd } = surveyed(turns(changes))
  assert.include(deadEnd!.map(({ _tag }) => _tag), "left")
  assert.isAtMost(deadEnd!.length, 6)
})

it("finds a game that stops without being over", () => {
  const add: Add = (state, ctx) => state.count < 3 ? void state.count++ : ctx.refuse("Full.")
  assert.lengthOf(surveyed(counter(add)).deadEnd!, 4)
  assert.isNull(surveyed(counter((state, ctx) => ++state.count === 3 && ctx.end())).deadEnd)
})

it.each<[string, Add, Definition]>([
  ["a second player", (state, ctx) => ctx.players.length < 2 ? ctx.refuse("Wait.") : void state.count++, {}],
  ["another player's turn", (state, ctx) => {
    if (state.count === ctx.seat) return ctx.refuse("Wait.")
    state.count = ctx.seat
  }, {}],
  ["a timer", (state, ctx) => {
    if (state.count > 0) return ctx.refuse("Wait.")
    state.count = 1
    ctx.after(3_600_000, "reset")
  }, { timers: { reset: (state) => void (state.count = 0) } }],
  ["a cooldown", (state, ctx) => {
    if (state.count > 0) return ctx.refuse("Wait.")
    state.count = 100
  }, { step: (state) => void (state.count = Math.max(0, state.count - 1)) }]
])("a game that waits for %s is not stuck", (_, add, members) => assert.isNull(surveyed(counter(add, members)).deadEnd))

it("a broken invariant fails the search, and its recording fails until the cause is fixed", () => {
  const invariant = ({ turn }: { turn: number }, seats: ReadonlyArray<number>) =>
    seats.length === 0 || seats.includes(turn) || "The turn belongs to nobody."
  const { events, ...finding } = surveyed(turns({ invariant })).finding!
  const failure = recordedFailure({ ...finding, result: "ignored" })
  assert.deepInclude(failure, { rule: "invariant", message: "Error: The turn belongs to nobody." })
  const recording = { game: "game", version: 1, room: mainRoom, atMs: 0, from: null, events, failure }
  assert.equal(new Cursor(turns({ invariant }), recording).retry().failure?.rule, "invariant")
  const repair = (state: { turn: number }, { players }: { players: ReadonlyArray<{ seat: number }> }): void => {
    if (!players.some(({ seat }) => seat === state.turn)) state.turn = players[0]?.seat ?? 0
  }
  const fixed = turns({ invariant, join: repair, leave: repair })
  assert.isNull(new Cursor(fixed, recording).retry().failure)
  assert.deepInclude(surveyed(fixed), { finding: null, deadEnd: null })
})

it("a broken invariant fails the run of a cluster", () => {
  const rules = counter((state) => void state.count++, { invariant: ({ count }) => count < 2 })
  const { violation } = Simulation.run({
    ...Simulation.defaults,
    seed: 1n,
    game: rules,
    nodes: 1,
    kinds: [],
    durationMs: 10_000
  })
  assert.match(violation!.detail, /^invariant failed/)
})

it.each(["blank", "cards", "party"])("the template %s gets no warning", async (name) => {
  const referee = new Referee(await template(name), 1e12)
  const { survey } = search(referee, { seed: 1, movesMax: 2_000, room: null, hasTime: () => true })
  assert.isNull(findDeadEnd(referee, survey, () => true))
  survey.retryRefused(referee)
  assert.isEmpty(Object.entries(survey.counts).filter(([, { accepted }]) => accepted === 0))
})
