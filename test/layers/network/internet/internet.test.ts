import { assert, describe, it } from "vitest"
import * as Bully from "../../../../src/core/election/bully/State.ts"
import { step } from "../../../../src/core/election/bully/Step.ts"
import { Placement } from "../../../../src/core/election/health/Placement.ts"
import * as Overtaking from "../../../../src/layers/consensus/election/Overtaking.ts"
import type { Epoch, Seq } from "../../../../src/protocol/Ids.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { idOf } from "../../node/mesh/cluster.ts"
import { play, type Scenario } from "./scenarios.ts"

/** The others run in the long tests. */
const quick: ReadonlyArray<Scenario> = [
  "suspects nobody while links of 300 ms come up",
  "moves the host to a clearly closer node"
]

describe("a cluster on long paths", () => {
  for (const scenario of quick) it(scenario, () => assert.isNull(play(scenario, 0)))
})

describe("a COORDINATOR that overtakes its link", () => {
  const host = idOf(2)
  const ref = { epoch: 3 as Epoch, host }
  const reign = { ...ref, members: [idOf(1), host], root: ref }
  const message = { _tag: "coordinator", reign, cause: "start", over: [] } as const

  it("makes a restarted node follow once the link is up", () => {
    const inOrder = Overtaking.make()
    let state = Bully.initial(idOf(1), ClusterConfig.defaults, reign)
    const moment = { now: 0, weight: { seated: false, seq: 0 as Seq }, silentMs: () => 0, tooSlow: [], well: [] }
    const inputs: ReadonlyArray<Bully.Input> = [
      { _tag: "start" },
      { _tag: "received", from: host, message },
      { _tag: "up", peer: host, preempts: false }
    ]
    const phases = inputs.map((input) => {
      for (const each of inOrder(input, state)) state = step(state, each, moment).state
      return state.phase._tag
    })
    assert.deepStrictEqual(phases, ["listening", "listening", "following"])
  })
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
