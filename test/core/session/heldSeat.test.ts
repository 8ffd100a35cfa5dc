/** Scripted tests of a held seat: the token's status, and the resulting actions. */
import { assert, describe, it } from "vitest"
import * as HeldSeat from "../../../src/core/client/session/HeldSeat.ts"
import type { SeatId } from "../../../src/protocol/Ids.ts"

const seat = (number: number) => number as SeatId
const missing: HeldSeat.Standing = { _tag: "missing" }
const stands = (_tag: "here" | "away" | "elsewhere", number = 3): HeldSeat.Standing => ({ _tag, seat: seat(number) })

/** Checks once per second, and returns the action each time. */
const looks = (standings: ReadonlyArray<HeldSeat.Standing>, patienceMs = 0, from = HeldSeat.asked) => {
  let held = from
  const wanted = standings.map((standing, second) => {
    const [next, what] = HeldSeat.look(held, standing, second * 1_000, patienceMs)
    held = next
    return what
  })
  return { held, wanted }
}

describe("a held seat", () => {
  const scripts: ReadonlyArray<readonly [string, ReadonlyArray<HeldSeat.Standing>, ReadonlyArray<HeldSeat.Wanted>]> = [
    [
      "is asked for until it is here, and told once",
      [missing, missing, stands("here"), stands("here")],
      ["ask", "ask", "tell", null]
    ],
    ["is asked for where it is played elsewhere", [stands("elsewhere"), stands("here")], ["ask", "tell"]],
    ["is left where it is played elsewhere, once it was here", [stands("here"), stands("elsewhere")], ["tell", null]],
    ["is asked for again when it is away or gone", [stands("here"), stands("away"), missing], ["tell", "ask", "ask"]],
    ["is told when it is another one", [stands("here", 3), missing, stands("here", 5)], ["tell", "ask", "tell"]]
  ]
  for (const [what, standings, wanted] of scripts) {
    it(what, () => assert.deepStrictEqual(looks(standings).wanted, wanted))
  }

  it("is not taken back from the node that its player has moved to", () => {
    const moved = [stands("here"), stands("elsewhere"), stands("elsewhere")]
    assert.deepStrictEqual(looks(moved).wanted, ["tell", null, null])
  })

  it("is requested again only after it has been missing for a while, each time", () => {
    const standings = [stands("here"), missing, missing, stands("here"), missing, missing, missing, missing, missing]
    assert.deepStrictEqual(looks(standings, 2_000).wanted, ["tell", null, null, null, null, null, "ask", null, null])
  })

  it("is marked away while its player is silent", () => {
    const { held } = looks([stands("here")])
    const [silent, quit] = HeldSeat.present(held, false)
    assert.strictEqual(quit, "quit")
    assert.strictEqual(HeldSeat.present(silent, false)[1], null)
    assert.deepStrictEqual(looks([stands("here"), stands("away"), missing], 0, silent).wanted, ["quit", null, null])
    const [heard, ask] = HeldSeat.present(silent, true)
    assert.strictEqual(ask, "ask")
    assert.deepStrictEqual(looks([stands("here")], 0, heard).wanted, [null])
  })

  it("is requested where its player is active, even if it is held elsewhere", () => {
    const { held } = looks([stands("here"), stands("elsewhere")])
    const [spoken, wanted] = HeldSeat.reclaim(held, stands("elsewhere"), 5_000, 100)
    assert.strictEqual(wanted, "ask")
    assert.isNull(HeldSeat.reclaim(spoken, stands("elsewhere"), 5_050, 100)[1], "it is on its way")
    assert.strictEqual(HeldSeat.reclaim(spoken, stands("elsewhere"), 5_100, 100)[1], "ask")
    assert.isNull(HeldSeat.reclaim(HeldSeat.left(held), stands("elsewhere"), 5_000, 100)[1])
  })

  it("ends when it is gone or left, but not on a late refusal", () => {
    const { held } = looks([stands("here")])
    assert.isNull(HeldSeat.refused(held, stands("here")).end)
    for (const ended of [HeldSeat.refused(held, missing), HeldSeat.left(held)]) {
      assert.isNotNull(ended.end)
      assert.deepStrictEqual(looks([missing, stands("away"), stands("here")], 0, ended).wanted, [null, null, null])
      assert.strictEqual(HeldSeat.present(ended, false)[1], null)
      assert.strictEqual(HeldSeat.left(HeldSeat.refused(ended, missing)).end, ended.end)
    }
  })
})
