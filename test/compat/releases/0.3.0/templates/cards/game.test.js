import { Random, reasonOf, SecretRandom } from "hostless/games"
import { strict as assert } from "node:assert"
import { test } from "node:test"
import { allCards, rules } from "./cards.js"
import game from "./game.js"

const dealt = ["Ada", "Bo", "Cleo"].reduce(
  (state, name, index) => game.join(state, index + 1, { name }),
  game.initial(1, game.match.defaults, SecretRandom.forTest(1))
)

/** It is Ada's turn, with 7♥ on the pile. */
const table = (hand) => ({ ...dealt, top: "7♥", pile: ["7♥"], hands: { 1: hand, 2: ["3♣", "4♣"], 3: ["5♣"] } })
const play = (card) => ({ _tag: "play", card })
const claim = (card) => ({ _tag: "claim", card, suit: "♠" })
const sizes = (state) => Object.values(game.view(state).handSizes)

test("a card must follow the suit or rank, in its player's turn", () => {
  const state = table(["7♠", "9♦"])
  assert.equal(game.onAction(state, play("7♠"), 1).turn, 2)
  assert.equal(reasonOf(game.onAction(state, play("9♦"), 1)), "9♦ cannot be played face up on 7♥.")
  assert.equal(reasonOf(game.onAction(state, play("A♥"), 1)), "You do not hold that card.")
  assert.equal(reasonOf(game.onAction(state, play("3♣"), 2)), "It is not your turn.")
})

test("a two makes the next player draw, and a queen skips them", () => {
  const [two, queen] = ["2♥", "Q♥"].map((card) => game.onAction(table([card, "9♦"]), play(card), 1))
  assert.deepEqual([two.turn, sizes(two)], [3, [1, 4, 1]])
  assert.deepEqual([queen.turn, sizes(queen)], [3, [1, 2, 1]])
})

test("a bluff looks exactly like a real eight", () => {
  const [real, bluff] = ["8♦", "K♣"].map((card) => game.onAction(table([card, "9♦"]), claim(card), 1))
  assert.deepEqual(game.view(bluff), game.view(real))
  assert.deepEqual(game.privateView(bluff, 2), game.privateView(real, 2))
})

test("the loser of a call draws cards", () => {
  const [real, bluff] = ["8♦", "K♣"].map((card) =>
    game.onAction(game.onAction(table([card, "9♦"]), claim(card), 1), { _tag: "call" }, 2)
  )
  assert.deepEqual([real.turn, real.top, sizes(real)], [3, "8♦", [1, 2 + rules.wrongCallDraws, 1]])
  assert.deepEqual([bluff.turn, bluff.top, sizes(bluff)], [2, "K♣", [1 + rules.caughtDraws, 2, 1]])
})

test("the last card wins the hand, unless it is a bluff", () => {
  assert.equal(game.onAction(table(["8♦"]), claim("8♦"), 1).players[1].points, 2)
  assert.equal(reasonOf(game.onAction(table(["K♣"]), claim("K♣"), 1)), "You cannot go out on a bluff.")
})

test("a player who runs out of time draws a card", () => {
  let state = table(["9♦"])
  for (let tick = 0; tick < rules.turnSeconds * game.tickRate; tick++) state = game.step(state, [])
  assert.deepEqual([state.turn, sizes(state)], [2, [2, 2, 1]])
})

test("a spectator can only chat", () => {
  assert.equal(game.onSpectatorAction(dealt, { _tag: "chat", text: "Hi" }, "Dee").chat[0].text, "Hi")
  assert.notEqual(reasonOf(game.onSpectatorAction(dealt, { _tag: "draw" }, "Dee")), null)
})

test("bots finish a match without losing a card, although a player leaves", () => {
  const random = Random.source(1)
  let state = dealt
  for (let tick = 0; tick < 100_000 && !game.outcome(state).over; tick++) {
    if (tick === 200) state = game.leave(state, 2)
    const seat = state.turn ?? 1
    const { action } = game.bot.think(game.view(state), seat, null, random, game.privateView(state, seat))
    state = action === undefined ? game.step(state, []) : game.onAction(state, action, seat)
    assert.deepEqual([...state.deck, ...state.pile, ...Object.values(state.hands).flat()].sort(), allCards.toSorted())
  }
  assert.ok(state.players[game.outcome(state).winner].points >= state.pointsToWin)
})
