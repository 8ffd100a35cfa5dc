/** The match as the page shows it. */
import { assert, describe, it } from "vitest"
import { opened } from "../../../src/core/room/Match.ts"
import type { RoomView } from "../../../src/protocol/View.ts"
import { matchShown } from "../../../src/showcase/page/play/MatchShown.ts"
import { listed } from "../../../src/showcase/page/words/words.ts"

const viewOf = (match: object): RoomView =>
  ({
    room: "main",
    seq: 1,
    clock: 100,
    seats: {
      1: { profile: { name: "Ada", color: "#111111" }, node: "", away: false },
      2: { profile: { name: "Bo", color: "#222222" }, node: "", away: true }
    },
    acks: {},
    ended: false,
    game: null,
    match: { ...opened, ...match }
  }) as unknown as RoomView

const around = { seat: 1, wants: false, tickRate: 60, seatsMin: 2 }

describe("the match overlay", () => {
  it("is absent in a drop-in game", () => {
    assert.isNull(matchShown({ ...viewOf({}), match: null }, around))
  })

  it("says who is ready, and how many are missing", () => {
    const shown = matchShown(viewOf({ ready: [1] }), around)!
    assert.deepStrictEqual(shown.players.map(({ away, own, ready }) => [away, own, ready]), [
      [false, true, true],
      [true, false, false]
    ])
    assert.strictEqual(shown.missing, 1)
  })

  it("marks who has voted during the start vote", () => {
    const shown = matchShown(
      viewOf({ stage: "starting", ready: [1, 2], votes: [2], players: [1, 2], until: 160 }),
      around
    )!
    assert.deepStrictEqual(shown.players.map(({ ready }) => ready), [false, true])
  })

  it("counts down in whole seconds, the last of which is 1", () => {
    const left = (until: number) => matchShown(viewOf({ stage: "countdown", until }), around)!.secondsLeft
    assert.deepStrictEqual([280, 221, 220, 101, 100].map(left), [3, 3, 2, 1, 0])
  })

  it("names the awaited players and the winner", () => {
    assert.deepStrictEqual(matchShown(viewOf({ stage: "frozen", awaited: [2] }), around)!.awaited, ["Bo"])
    const over = { ...viewOf({ stage: "over" }), context: { result: { winner: 1 } } } as RoomView
    assert.strictEqual(matchShown(over, around)!.winner?.name, "Ada")
  })
})

it("lists names as a sentence", () => {
  assert.deepStrictEqual([["Ada"], ["Ada", "Bo"], ["Ada", "Bo", "Cleo"]].map(listed), [
    "Ada",
    "Ada and Bo",
    "Ada, Bo and Cleo"
  ])
})
