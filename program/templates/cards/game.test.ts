import { testRoom } from "hostless/testkit"
import { expect, test } from "vitest"
import { allCards, rules } from "./cards.ts"
import game from "./game.ts"

const [ada, bo] = [1, 2]
const players = ["Ada", "Bo", "Cleo"]

/** It is Ada's turn, with 7♥ on the pile. */
const table = (...hand: Array<string>) => {
  const room = testRoom(game, { players })
  room.state = { ...room.state, top: "7♥", pile: ["7♥"], hands: { 1: hand, 2: ["3♣", "4♣"], 3: ["5♣"] } }
  return room
}

/** Ada passes off the card as an eight. */
const claimed = (card: string) => {
  const room = table(card, "9♦")
  room.moves(ada).claim({ card, suit: "♠" })
  return room
}

test("a card must follow the suit or rank, in its player's turn", () => {
  const room = table("7♠", "9♦")
  expect(room.moves(ada).play("9♦")).toBe("9♦ cannot be played face up on 7♥.")
  expect(room.moves(ada).play("A♥")).toBe("You do not hold that card.")
  expect(room.moves(bo).play("3♣")).toBe("It is not your turn.")
  expect(room.moves(ada).play("7♠")).toBeNull()
  expect(room.turn).toEqual([bo])
})

test.each([["2♥", 4], ["Q♥", 2]])("after %s the next player is skipped, and holds %i cards", (card, size) => {
  const room = table(card, "9♦")
  room.moves(ada).play(card)
  expect([room.turn, room.view.handSizes[bo]]).toEqual([[3], size])
})

test.each([["play", "7♠"], ["claim", { card: "9♦", suit: "♣" }]] as const)(
  "a card that is shown at once looks as it does when the host has applied it: %s",
  (move, arg) => {
    const room = table("7♠", "9♦")
    const { privateView, view } = room.predicted(ada)[move](arg as never)
    room.moves(ada)[move](arg as never)
    expect(room.view).toMatchObject({ top: view.top, faceDown: view.faceDown, handSizes: view.handSizes })
    expect(room.privateView(ada)).toEqual(privateView)
  }
)

test("a bluff looks exactly like a real eight", () => {
  const [real, bluff] = [claimed("8♦"), claimed("K♣")]
  expect([bluff.view, bluff.privateView(bo)]).toEqual([real.view, real.privateView(bo)])
})

test("the loser of a call draws cards", () => {
  const [real, bluff] = [claimed("8♦"), claimed("K♣")]
  for (const room of [real, bluff]) room.moves(bo).call()
  expect(real.view).toMatchObject({ top: "8♦", handSizes: { [ada]: 1, [bo]: 2 + rules.wrongCallDraws } })
  expect([real.turn, bluff.turn]).toEqual([[3], [bo]])
  expect(bluff.view).toMatchObject({ top: "K♣", handSizes: { [ada]: 1 + rules.caughtDraws, [bo]: 2 } })
})

test("the last card wins the hand, unless it is a bluff", () => {
  const room = table("8♦")
  room.moves(ada).claim({ card: "8♦", suit: "♠" })
  expect([room.turn, room.view.points[ada]]).toEqual([[], 2])
  room.tick(rules.pauseSeconds * game.tickRate)
  expect([room.turn, room.view.handSizes[ada]]).toEqual([[bo], rules.handSize])
  expect(table("K♣").moves(ada).claim({ card: "K♣", suit: "♠" })).toBe("You cannot go out on a bluff.")
})

test("a player who runs out of time draws a card", () => {
  const room = table("9♦")
  room.tick(rules.turnSeconds * game.tickRate)
  expect([room.turn, room.view.handSizes[ada]]).toEqual([[bo], 2])
})

test("a spectator can only chat", () => {
  const room = table("9♦")
  room.moves("Dee").chat("Hi")
  expect(room.lobby.chat).toMatchObject([{ name: "Dee", text: "Hi" }])
  expect(room.moves("Dee").draw()).not.toBeNull()
})

test("the chat outlasts a match, which the last player at the table wins", () => {
  const room = table("9♦")
  room.moves(bo).chat("Bye")
  room.leave(ada)
  room.leave(bo)
  expect(room.result?.winner).toBe(3)
  room.join("Dee")
  room.start()
  expect(room.lobby.chat).toMatchObject([{ name: "Bo", text: "Bye" }])
})

test("bots finish a match without losing a card, although a player leaves", { timeout: 60_000 }, () => {
  const room = testRoom(game, { players, options: { pointsToWin: 5 } })
  for (const seat of [1, 2, 3]) room.addBot(seat)
  room.tick(100)
  room.leave(bo)
  room.tick(100_000)
  const { deck, hands, pile } = room.state
  expect([...deck, ...pile, ...Object.values(hands).flat()].sort()).toEqual([...allCards].sort())
  expect(room.view.points[room.result!.winner!]).toBeGreaterThanOrEqual(5)
})
