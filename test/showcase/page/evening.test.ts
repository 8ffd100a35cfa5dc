import { assert, describe, it } from "vitest"
import * as Evening from "../../../src/showcase/page/play/Evening.ts"

const ada = { name: "Ada", color: "#e8503a" }
const bo = { name: "Bo", color: "#3fa35b" }
const line = (player: typeof ada, seat: number, gamesWon: number) => ({ ...player, seat, gamesWon })

describe("the session tally", () => {
  it("counts new wins, but not those of players seen for the first time", () => {
    const before = [line(ada, 1, 2), line(bo, 2, 0)]
    assert.deepStrictEqual(Evening.winners(before, [line(ada, 1, 3), line(bo, 2, 0)]), [ada])
    assert.isEmpty(Evening.winners([], before))
    assert.isEmpty(Evening.winners(before, [line(ada, 1, 0), line(bo, 2, 0)]), "a new game begins at nothing")
    assert.isEmpty(Evening.winners(before, [line(bo, 1, 5)]), "another player in that seat")
  })

  it("ranks players by wins, and lists the hosts", () => {
    let evening: Evening.Evening = []
    for (const [winner, host] of [[bo, "Ada's machine"], [ada, "Ada's machine"], [ada, "Bo's machine"]] as const) {
      evening = Evening.including(evening, [winner], host)
    }
    assert.deepStrictEqual(Evening.tally(evening), [{ ...ada, won: 2 }, { ...bo, won: 1 }])
    assert.deepStrictEqual(Evening.hosts(evening), ["Ada's machine", "Bo's machine"])
    assert.deepStrictEqual(Evening.fromText(Evening.toText(evening)), evening)
    assert.isEmpty(Evening.fromText("[{}]"))
    assert.isEmpty(Evening.fromText(null))
  })
})
