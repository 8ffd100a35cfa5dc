/** When an owner starts a planned move. */
import { assert, describe, it } from "vitest"
import { Promptness, waitMsMax } from "../../src/core/standby/Promptness.ts"

describe("a planned move", () => {
  it("starts at once while steps are acknowledged promptly, and otherwise once they have been for a while", () => {
    const promptness = new Promptness(20)
    promptness.acknowledged(8, 0)
    assert.isTrue(promptness.mayMove(0, 60))
    promptness.acknowledged(9, 20)
    assert.deepStrictEqual([60, 120].map((nowMs) => promptness.mayMove(nowMs, 60)), [false, true])
  })

  it("waits for a limited time on runners that are always late, and again after the next change", () => {
    const promptness = new Promptness(20)
    const mayMove = (nowMs: number): boolean => {
      promptness.acknowledged(50, nowMs)
      return promptness.mayMove(nowMs, waitMsMax / 2)
    }
    assert.deepStrictEqual([0, 1, 2, 3].map(mayMove), [false, false, true, true])
    promptness.settled()
    assert.isFalse(mayMove(4))
  })
})
