/** The oracle for rollbacks that clients see. */
import { assert, describe, it } from "vitest"
import { Setbacks } from "../../../src/tools/simulation/oracles/Setbacks.ts"
import type { SimulatedProcess } from "../../../src/tools/simulation/SimulatedProcess.ts"

const screen = { name: "P1.1", isUp: true, process: { isRunning: true } } as unknown as SimulatedProcess

const scene = () => {
  const at = { ms: 0 }
  return { at, setbacks: new Setbacks(() => at.ms) }
}

describe("a rollback", () => {
  it("is reported once if its notice is more than a second late", () => {
    const { at, setbacks } = scene()
    setbacks.saw(screen, "its clock go back")
    at.ms = 1_000
    assert.isEmpty(setbacks.overdue())
    at.ms = 1_001
    assert.lengthOf(setbacks.overdue(), 1)
    assert.isEmpty(setbacks.overdue())
  })

  it("may be announced before, after or at the instant it is seen", () => {
    const { at, setbacks } = scene()
    setbacks.lost(screen)
    at.ms = 100
    setbacks.saw(screen, "notice comes first")
    setbacks.saw(screen, "notice comes later")
    at.ms = 200
    setbacks.lost(screen)
    setbacks.saw(screen, "notice at the same instant, on another fiber")
    at.ms = 2_000
    assert.isEmpty(setbacks.overdue())
  })

  it("is not covered by an earlier notice for another rollback", () => {
    const { at, setbacks } = scene()
    setbacks.saw(screen, "one")
    at.ms = 200
    setbacks.lost(screen)
    at.ms = 201
    setbacks.saw(screen, "another")
    at.ms = 2_000
    assert.deepEqual(setbacks.overdue(), ["a client of P1.1 saw another without a notice"])
  })

  it("is a change of room once for each room that has ended", () => {
    const { setbacks } = scene()
    setbacks.ended(screen)
    setbacks.ended(screen)
    assert.deepEqual([1, 2, 3].map(() => setbacks.seesAnother(screen)), [true, true, false])
  })
})
