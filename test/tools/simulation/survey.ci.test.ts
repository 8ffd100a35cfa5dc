/** Generated moves find rules that refuse everything, games that get stuck, and states that break the game's invariant. */
import { assert, it } from "vitest"
import { Cursor } from "../../../src/core/host/recording/Cursor.ts"
import { recordedFailure } from "../../../src/core/host/recording/Failures.ts"
import { type AnyGame, define, game, move, refuse, Schema, setDeadline } from "../../../src/entries/games.ts"
import { mainRoom } from "../../../src/protocol/Ids.ts"
import { findDeadEnd } from "../../../src/tools/simulation/moves/DeadEnds.ts"
import { Referee } from "../../../src/tools/simulation/moves/Referee.ts"
import { search } from "../../../src/tools/simulation/moves/Search.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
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

const counter = (members: Partial<AnyGame>): AnyGame =>
  define({ State: Schema.Any, Action: Schema.Literal("add"), initial: () => ({ count: 0, players: 0 }), ...members })

it("counts each kind of move, with the reason for its refusal", () => {
  const { cheat, pass } = surveyed(turns()).counts
  assert.deepInclude(cheat, { accepted: 0, reason: "Never." })
  assert.isAbove(pass!.accepted, 0)
  assert.isAbove(pass!.tried, pass!.accepted)
  assert.deepInclude(surveyed(counter({ onAction: () => refuse("No.") })).counts["add"], { accepted: 0, reason: "No." })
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
  const onAction: AnyGame["onAction"] = (state) =>
    state.count < 3 ? { ...state, count: state.count + 1 } : refuse("Full.")
  assert.lengthOf(surveyed(counter({ onAction })).deadEnd!, 4)
  const outcome: AnyGame["outcome"] = ({ count }) => ({ standings: [], winner: null, over: count === 3 })
  assert.isNull(surveyed(counter({ onAction, outcome })).deadEnd)
})

it.each<[string, Partial<AnyGame>]>([
  ["a second player", {
    join: (state) => ({ ...state, players: state.players + 1 }),
    leave: (state) => ({ ...state, players: state.players - 1 }),
    onAction: (state) => state.players < 2 ? refuse("Wait.") : { ...state, count: state.count + 1 }
  }],
  ["another player's turn", {
    onAction: (state, _, seat) => state.count === seat ? refuse("Wait.") : { ...state, count: seat }
  }],
  ["a deadline", {
    onAction: (state) => state.count > 0 ? refuse("Wait.") : setDeadline({ ...state, count: 1 }, 3_600_000),
    onDeadline: (state) => ({ ...state, count: 0 })
  }],
  ["a cooldown", {
    onAction: (state) => state.count > 0 ? refuse("Wait.") : { ...state, count: 100 },
    step: (state) => state.count > 0 ? { ...state, count: state.count - 1 } : state
  }]
])("a game that waits for %s is not stuck", (_, members) => assert.isNull(surveyed(counter(members)).deadEnd))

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
  const rules = counter({
    onAction: (state) => ({ ...state, count: state.count + 1 }),
    invariant: ({ count }) => count < 2
  })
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
