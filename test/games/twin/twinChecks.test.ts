// oxlint-disable no-sequences -- It keeps each small rule on one line.
import { assert, it } from "@effect/vitest"
import { onTestFinished, vi } from "vitest"
import { game, Schema } from "../../../src/entries/games.ts"
import { checking } from "../../../src/games/twin/TwinChecks.ts"
import { watching } from "../../../src/programs/rules/MutationWatch.ts"
import { Referee } from "../../../src/tools/simulation/moves/Referee.ts"
import { checked } from "../../../src/tools/simulation/oracles/Rules.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"

const cards = () => Array.from({ length: 4 }, (_, id) => ({ id, isUp: false }))

const rulesWith = (go, more = {}) =>
  game({ State: Schema.Any, setup: () => ({ hand: cards(), pile: [] }), moves: { go }, ...more })

const printed = (method: "log" | "warn"): Array<string> => {
  const lines: Array<string> = []
  const spy = vi.spyOn(console, method).mockImplementation((line) => void lines.push(line))
  onTestFinished(() => spy.mockRestore())
  return lines
}

const play = (rules, times = 1) => {
  const room = testRoom(rules, { players: ["Ada"] })
  for (let time = 0; time < times; time++) room.moves(1).go()
  return room
}

/** Without the test room's checks. */
const refereed = (rules) => {
  const referee = new Referee(rules, 0)
  const opened = referee.after(null, { _tag: "open", seed: 1, players: 1 })
  return referee.after(opened, { _tag: "action", seat: 1, action: { move: "go" } })
}

const constant = /changes an object from outside its state, such as a constant, at .*twinChecks.test.ts:\d+/

it.each([
  ["an entry", (deck) => (state, ctx) => (state.pile = ctx.random.shuffle(deck))[0].isUp = true],
  ["the list", (deck) => (state) => (state.pile = deck).pop()],
  ["it before it inserts it", (deck) => (state) => (deck[0].isUp = true, state.pile.push(deck[0]))],
  ["it and then refuses", (deck) => (state, ctx) => ((state.pile = deck).pop(), ctx.refuse("No."))]
])("fails at the first use of a rule that inserts a constant and changes %s", (_, ruleWith) => {
  assert.throws(() => play(rulesWith(ruleWith(cards()))), new RegExp(`^moves.go ${constant.source}`))
})

it("names a constant that setup or a lobby's move changes, or a later use of a rule", () => {
  const [first, second, third] = [cards(), cards(), cards()]
  assert.throws(() => play(rulesWith(() => {}, { setup: () => (first[0].isUp = true, { first }) })), constant)
  const lobby = { State: Schema.Any, setup: () => ({}), moves: { go: (own) => (own.deck = second).pop() } }
  assert.throws(() => play(rulesWith(null, { moves: {}, players: { min: 1 }, lobby })), constant)
  const room = play(rulesWith((state) => state.pile.push(third[0]) > 1 && (state.pile[1].isUp = true)))
  assert.throws(() => room.moves(1).go(), constant)
})

it("names the constant on a dev server and in a simulation too", () => {
  const dealing = (deck = cards()) => rulesWith((state) => (state.pile = deck)[0].isUp = true)
  assert.throws(() => refereed(watching(checking(dealing(), () => {}))), constant)
  const failures: Array<string> = []
  assert.throws(() => refereed(checked(dealing(), (detail) => failures.push(detail)).game))
  assert.match(failures[0]!, constant)
})

it("freezes nothing in production", () => {
  const deck = cards()
  refereed(rulesWith((state) => void (state.pile = deck)))
  assert.isFalse(Object.isFrozen(deck) || Object.isFrozen(deck[0]))
})

it("accepts new objects, moved ones and constants that stay as they are, and prints once", () => {
  const [warnings, lines] = [printed("warn"), printed("log")]
  const empty = {}
  const room = play(
    rulesWith((state) => {
      console.log("dealt")
      for (const old of state.pile) old.isUp = !old.isUp
      const card = { id: 9, isUp: false }
      state.pile.push(card, state.hand.pop())
      card.isUp = true
      state.left = state.right = empty
    }),
    2
  )
  assert.deepEqual([room.state.pile.map(({ isUp }) => isUp), warnings], [[false, true, true, false], []])
  assert.deepEqual(lines, ["dealt", "dealt"])
})

it.each([
  [(state) => state.chosen = state.hand[state.hand.length - 1], "state.hand.3 and state.chosen"],
  [(state) => state.pile = [state.hand[1], 0], "state.hand.1 and state.pile.0"],
  [(state) => state.a = state.b = [], "state.b and state.a"],
  [
    (
      state
    ) => (state.hand[0].isUp = state.hand[0].isUp ? (state.hand[0].isUp.n++, { n: 1 }) : { n: 0 },
      state.a = state.hand[0]),
    "state.hand.0 and state.a"
  ]
])("warns once of an object in two places: %#", (rule, places) => {
  const warnings = printed("warn")
  play(rulesWith(rule), 3)
  assert.lengthOf(warnings, 1)
  assert.include(warnings[0], `moves.go leaves one object in two places, ${places}.`)
})

it.each([
  [(state) => void state.hand.sort(() => Math.random() - 0.5), 1],
  [(state, ctx) => void state.hand.toSorted(() => ctx.random.int(-1, 1)), 1],
  [(state) => void state.hand.sort((a, b) => b.id - a.id).push(Math.random()), 0]
])("warns of a comparator that draws random numbers: %#", (rule, count) => {
  const warnings = printed("warn")
  const { sort } = Array.prototype
  play(rulesWith(rule), 2)
  assert.lengthOf(warnings, count)
  for (const warning of warnings) {
    assert.match(warning, /draws a random number in a comparator, at .*twinChecks.test.ts/)
  }
  assert.strictEqual(Array.prototype.sort, sort)
})

it("fails a rule that takes cards from a constant", () => {
  const cards = [{ rank: 1 }, { rank: 2 }, { rank: 3 }]
  const dealing = game({
    State: Schema.Any,
    setup: () => ({ hand: [] }),
    moves: { deal: (state) => state.hand.push(cards.pop()) }
  })
  assert.throws(
    () => testRoom(dealing, { players: ["Ada"] }).moves(1).deal(),
    /moves.deal gave two different values of state.hand.0.rank/
  )
})
