import { assert, it } from "vitest"
import { Patience, slackWithin } from "../../src/core/network/routes/Patience.ts"
import { Crowd } from "../../src/core/tab/Crowd.ts"
import { ReplicaChoice } from "../../src/core/tab/ReplicaChoice.ts"
import type { PeerId } from "../../src/protocol/Ids.ts"

it("a party counts as a crowd until it has played without the others for a minute", () => {
  const crowd = new Crowd()
  const isCrowdAt = (seconds: number, tabs: number, hasHost: boolean) => {
    crowd.count(tabs, hasHost, 0, 1_000 * seconds)
    return crowd.spreadMs > 0
  }
  assert.deepEqual([isCrowdAt(0, 8, true), isCrowdAt(1, 30, true)], [false, true])
  assert.deepEqual([isCrowdAt(500, 5, true), isCrowdAt(600, 1, false), isCrowdAt(650, 5, true)], [true, true, true])
  assert.isFalse(isCrowdAt(661, 5, true))
})

it("clients dial a new replica at once in a small party, and in turn in a crowd", () => {
  const replica = { id: "a" as PeerId, isLinked: false, hasRules: true, isFailing: false, host: null, isWeak: false }
  const dialsAtMs = (spreadMs: number) =>
    [0, 0.25, 0.75].map((luck) => {
      const choice = new ReplicaChoice(() => luck)
      for (let nowMs = 0;;) {
        const { againAtMs, kept } = choice.choose([replica], nowMs, spreadMs)
        if (kept.length > 0) return nowMs
        nowMs = againAtMs
      }
    })
  assert.deepEqual([dialsAtMs(0), dialsAtMs(1_000)], [[0, 0, 0], [0, 250, 750]])
})

it("a session allows for a recent delay, and never for less than its timeout leaves", () => {
  const [usual, raised] = [new Patience(slackWithin(250)), new Patience(slackWithin(2_250))]
  usual.delayed(100, 0)
  assert.equal(usual.slackMs(0), 0)
  for (const patience of [usual, raised]) patience.delayed(800, 0)
  assert.deepEqual([usual.slackMs(0), usual.slackMs(30_000), raised.slackMs(30_000)], [1_600, 400, 1_000])
})
