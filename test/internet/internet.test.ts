import { assert, describe, it } from "vitest"
import { Placement } from "../../src/core/health/Placement.ts"
import { idOf } from "../cluster/cluster.ts"
import { play, type Scenario } from "./scenarios.ts"

/** The others run in the long tests. */
const quick: ReadonlyArray<Scenario> = [
  "suspects nobody while links of 300 ms come up",
  "moves the host to a clearly closer node"
]

describe("a cluster on long paths", () => {
  for (const scenario of quick) it(scenario, () => assert.isNull(play(scenario, 0)))
})

describe("placement", () => {
  /** The seconds at which a host with this longest round trip makes an offer to its follower. */
  const offers = (ownMs: number, followerMs: (second: number) => number, peers = 3): ReadonlyArray<number> => {
    const placement = new Placement()
    return Array.from({ length: 100 }, (_, second) => second).filter((second) => {
      const followers = new Map([[idOf(1), { peers, worstMs: followerMs(second) }]])
      return placement.next({ peers: 3, worstMs: ownMs }, followers, second * 1_000) !== null
    })
  }

  it("waits for a lasting gain, and pauses after an offer", () => {
    assert.deepStrictEqual(offers(200, () => 120), [10, 70])
    assert.deepStrictEqual(offers(200, (second) => second % 9 === 0 ? 200 : 120), [])
  })

  it("ignores small gains, and followers that lack a link", () => {
    assert.deepStrictEqual([offers(200, () => 160), offers(50, () => 25), offers(200, () => 50, 2)], [[], [], []])
  })
})
