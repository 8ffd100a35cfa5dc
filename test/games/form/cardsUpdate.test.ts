// oxlint-disable typescript/no-explicit-any -- each test has its own rules and states
import { assert, describe, it } from "vitest"
import { SecretRandom } from "../../../src/entries/games.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { partsOf, reasonOf } from "../../../src/upgrade/Define.ts"
import { newCards, oldCards } from "./cardsUpdate.ts"

const players = ["Ada", "Bo", "Cleo"]

/** The old rules at play. They are plain functions of the state. */
class OldMatch {
  state: any

  constructor(pointsToWin: number) {
    const first = oldCards.initial(1, { pointsToWin }, SecretRandom.forTest(1))
    this.state = players.reduce((state, name, at) => partsOf(oldCards.join(state, at + 1, { name }))[0], first)
  }

  get view() {
    return oldCards.view(this.state)
  }

  privateView(seat: number) {
    return oldCards.privateView(this.state, seat)
  }

  send(seat: number, action: object): void {
    const result = oldCards.onAction(this.state, action, seat)
    assert.isNull(reasonOf(result))
    this.state = partsOf(result)[0]
  }

  tick(count: number): void {
    for (let left = count; left > 0; left--) this.state = partsOf(oldCards.step(this.state, []))[0]
  }
}

/** Ada has chatted, and is on turn with these cards. */
const begun = (hand: Array<string>, pointsToWin = 15) => {
  const room = new OldMatch(pointsToWin)
  room.state = { ...room.state, top: "7♥", pile: ["7♥"], hands: { 1: hand, 2: ["3♣", "4♣"], 3: ["5♣"] } }
  room.send(1, { _tag: "chat", text: "Good luck" })
  return room
}

const updated = ({ state }: OldMatch) =>
  testRoom(newCards, { players, saved: { version: 1, state, options: { pointsToWin: state.pointsToWin } } })

describe("a match of the cards template of 0.5.0", () => {
  it("continues in mid-turn, with the time that was left and a claim that can be called", () => {
    const old = begun(["K♣", "9♦"])
    old.send(1, { _tag: "claim", card: "K♣", suit: "♠" })
    old.tick(73)
    const room = updated(old)
    assert.strictEqual(room.timeLeft(), 12_700)
    assert.isNull(room.timeLeft("nextHand"))
    for (const seat of room.seats) assert.deepEqual(room.privateView(seat), old.privateView(seat))
    assert.deepEqual(room.state.deck, old.state.deck)
    assert.deepEqual(room.lobby.chat, [{ id: 1, name: "Ada", text: "Good luck" }])
    assert.deepEqual(room.view.log, old.view.moves)
    assert.isNull(room.moves(2).call!())
    assert.deepInclude(room.view, { top: "K♣", handSizes: { 1: 4, 2: 2, 3: 1 } })
    assert.deepEqual(room.turn, [2])
  })

  it("ends the turn in the same tick as the old rules", () => {
    const old = begun(["9♦"])
    old.tick(73)
    const room = updated(old)
    for (const [ticks, turn] of [[126, 1], [1, 2]]) {
      for (const one of [old, room]) one.tick(ticks)
      assert.deepEqual([old.view.turn, ...room.turn!], [turn, turn])
    }
    assert.deepEqual(room.privateView(1), old.privateView(1))
  })

  it("continues between hands, with the points and the room's options", () => {
    const old = begun(["7♠"], 9)
    old.send(1, { _tag: "play", card: "7♠" })
    old.tick(15)
    const room = updated(old)
    assert.deepEqual([room.timeLeft("nextHand"), room.timeLeft()], [2_500, null])
    assert.deepEqual(room.options, { pointsToWin: 9 })
    assert.lengthOf(room.lobby.chat, 1)
    room.tick(25)
    assert.deepInclude(room.view, { points: { 1: 2, 2: 0, 3: 0 }, handSizes: { 1: 6, 2: 6, 3: 6 } })
    assert.deepEqual(room.turn, [2])
    assert.strictEqual(room.timeLeft(), 20_000)
  })
})
