import { assert, describe, it } from "vitest"
import * as Lineage from "../../src/programs/measure/bench/Lineage.ts"
import type { Status } from "../../src/protocol/Status.ts"

type Standing = readonly [score: number, gamesWon: number]

/** The status fields that matter here. */
const at = (clock: number, ...standings: ReadonlyArray<Standing>): Status =>
  ({
    name: "node",
    clock,
    seq: clock,
    players: standings.map(([score, gamesWon], i) => ({
      room: "main",
      seat: i + 1,
      name: `player ${i + 1}`,
      score,
      gamesWon,
      away: false
    }))
  }) as unknown as Status

describe("a host change", () => {
  it("rolls nothing back if clock and scores continue", () => {
    assert.isEmpty(Lineage.regressions(at(100, [2, 0], [3, 1]), at(130, [3, 0], [3, 1])))
  })

  it("is reported for each clock and score that goes back", () => {
    const found = Lineage.regressions(at(100, [2, 1], [3, 1]), at(90, [1, 1], [3, 0]))
    assert.include(found[0], "the clock from 100 to 90")
    assert.isTrue(found.some((what) => what.includes("rounds won by player 2 from 1 to 0")))
    assert.isTrue(found.some((what) => what.includes("the score of player 1 from 2 to 1")))
  })

  it("allows scores to fall when a round was won", () => {
    assert.isEmpty(Lineage.regressions(at(100, [4, 0], [3, 1]), at(110, [0, 1], [0, 1])))
  })

  it("otherwise allows scores to fall only if a departed player had time to win", () => {
    assert.isEmpty(Lineage.regressions(at(100, [3, 1], [3, 0]), at(600, [1, 1])))
    assert.isNotEmpty(Lineage.regressions(at(100, [3, 1], [0, 0]), at(110, [1, 1])))
  })
})

describe("play", () => {
  const following = (clock: number, interregnumMs: number | null): Status =>
    ({
      ...at(clock),
      peerId: "b",
      host: "a",
      role: "peer",
      epoch: 3,
      reigns: [{ epoch: 3, host: "a", interregnumMs, cause: "election" }]
    }) as unknown as Status

  it("counts as resumed after a completed host change", () => {
    assert.isTrue(Lineage.progressCheck()(following(100, 12)))
  })

  it("counts as resumed in a node's first reign when its clock advances", () => {
    const goesOn = Lineage.progressCheck()
    assert.isFalse(goesOn(following(100, null)))
    assert.isFalse(goesOn(following(100, null)))
    assert.isTrue(goesOn(following(101, null)))
  })
})
