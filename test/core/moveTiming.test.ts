/** When an owner starts a planned move. */
import { assert, describe, it } from "vitest"
import { MoveTiming, waitMsMax } from "../../src/core/cluster/MoveTiming.ts"

describe("a planned move", () => {
  it("starts at once while steps are acknowledged promptly, and otherwise once they have been for a while", () => {
    const timing = new MoveTiming(20)
    timing.acknowledged(8, 0)
    assert.isTrue(timing.mayMove(0, 60))
    timing.acknowledged(9, 20)
    assert.deepStrictEqual([60, 120].map((nowMs) => timing.mayMove(nowMs, 60)), [false, true])
  })

  it("waits for a limited time on runners that are always late, and again after the next change", () => {
    const timing = new MoveTiming(20)
    const mayMove = (nowMs: number): boolean => {
      timing.acknowledged(50, nowMs)
      return timing.mayMove(nowMs, waitMsMax / 2)
    }
    assert.deepStrictEqual([0, 1, 2, 3].map(mayMove), [false, false, true, true])
    timing.settled()
    assert.isFalse(mayMove(4))
  })
})
