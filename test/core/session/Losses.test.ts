/** How thin clients report rollbacks. */
import { assert, describe, it } from "vitest"
import * as Losses from "../../../src/core/client/session/Losses.ts"
import { lossReportedWithinMs } from "../../../src/core/client/session/Losses.ts"

/** A client with a manually advanced clock. */
const scene = () => {
  let nowMs = 0
  let losses = Losses.none
  const told: Array<number> = []
  return {
    losses: {
      told: () => losses = Losses.reported(losses, nowMs),
      setBack: (clock: number) => losses = Losses.setBack(losses, clock, nowMs),
      reset: () => losses = Losses.none
    },
    told,
    pass: (ms: number) => {
      nowMs += ms
      const [rest, clock] = Losses.due(losses, nowMs)
      losses = rest
      if (clock !== null) told.push(clock)
    }
  }
}

describe("a rollback", () => {
  it("is reported once by the client if no server reports it in time", () => {
    const { losses, pass, told } = scene()
    losses.setBack(100)
    pass(lossReportedWithinMs - 1)
    assert.isEmpty(told)
    pass(1)
    pass(lossReportedWithinMs)
    assert.deepEqual(told, [100])
  })

  it("is left to a server that reports it, before or after the client sees it", () => {
    const { losses, pass, told } = scene()
    losses.told()
    losses.setBack(100)
    pass(2 * lossReportedWithinMs)
    losses.setBack(200)
    losses.told()
    pass(2 * lossReportedWithinMs)
    assert.isEmpty(told)
  })

  it("is reported each time, because a notice does not cover later rollbacks", () => {
    const { losses, pass, told } = scene()
    losses.setBack(100)
    pass(400)
    losses.told()
    losses.setBack(80)
    pass(lossReportedWithinMs)
    assert.deepEqual(told, [80])
  })

  it("is reported by the client again, however soon it follows the client's last report", () => {
    const { losses, pass, told } = scene()
    for (const clock of [100, 80]) {
      losses.setBack(clock)
      pass(lossReportedWithinMs)
    }
    assert.deepEqual(told, [100, 80])
  })

  it("is forgotten when the client switches rooms", () => {
    const { losses, pass, told } = scene()
    losses.setBack(100)
    losses.reset()
    pass(lossReportedWithinMs)
    assert.isEmpty(told)
  })
})
