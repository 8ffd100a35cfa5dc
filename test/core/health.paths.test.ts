/** The allowance of a path, and the timeouts that grow by it. */
import { assert, describe, it } from "vitest"
import * as Path from "../../src/core/election/health/Path.ts"
import * as Timeouts from "../../src/core/election/health/Timeouts.ts"
import { Newcomers } from "../../src/core/network/Twins.ts"
import { Followers } from "../../src/core/sync/Followers.ts"
import * as Sync from "../../src/core/sync/Sync.ts"
import { ClientSession } from "../../src/layers/clients/sessions/ClientSession.ts"
import { MuteLinks } from "../../src/layers/consensus/group/MuteLinks.ts"
import { mainRoom, type PeerId, type Seq } from "../../src/protocol/Ids.ts"

const times = (count: number, ...samplesMs: ReadonlyArray<number>): ReadonlyArray<number> =>
  Array.from({ length: count }, () => samplesMs).flat()

/** The allowance after each sample. */
const allowances = (...runs: ReadonlyArray<ReadonlyArray<number>>): ReadonlyArray<number> => {
  const path = Path.make(0)
  return runs.flat().map((ms) => {
    Path.sample(path, ms)
    return Path.allowanceMs(path)
  })
}

describe("a path's allowance", () => {
  it("stays 0 on a LAN, even when it is busy or slow for ten seconds", () => {
    assert.strictEqual(Math.max(...allowances(times(200, 1, 40, 300, 14))), 0)
    assert.strictEqual(Math.max(...allowances(times(200, 1), times(200, 120))), 0)
  })

  it("is the round trip on a steady path, plus four deviations with jitter", () => {
    for (const ms of [20, 60, 300]) assert.strictEqual(allowances(times(50, ms)).at(-1), ms)
    assert.closeTo(allowances(times(100, 90, 110)).at(-1)!, 140, 3)
  })

  it("follows a change of network in both directions", () => {
    assert.closeTo(allowances(times(200, 1), times(400, 120)).at(-1)!, 120, 1)
    assert.strictEqual(allowances(times(200, 120), times(20, 1)).at(-1), 0)
  })

  it("changes little when either node is paused", () => {
    assert.isBelow(Math.max(...allowances(times(200, 60), [3_000])), 100)
    assert.isAtLeast(Math.min(...allowances(times(200, 300), times(6, 0))), 300)
  })

  it("is capped, and starts from a slow handshake", () => {
    assert.strictEqual(allowances(times(50, 3_000)).at(-1), Path.allowanceMsMax)
    const after = (handshakeMs: number): number => Path.allowanceMs(Path.make(Path.allowanceAfter(handshakeMs)))
    assert.deepStrictEqual([100, 300, 9_000].map(after), [0, 300, Path.allowanceMsMax])
  })
})

describe("timeouts", () => {
  it("grow with the allowance, unless they were changed from their defaults", () => {
    for (const [name, ms] of Object.entries(Timeouts.defaults) as Array<[Timeouts.Name, number]>) {
      assert.strictEqual(Timeouts.of(Timeouts.defaults, name, 0), ms)
      assert.isAtLeast(Timeouts.of(Timeouts.defaults, name, 300), ms + 300)
      assert.strictEqual(Timeouts.of({ ...Timeouts.defaults, [name]: ms + 1 }, name, 300), ms + 1)
    }
  })
})

describe("on a long path", () => {
  const [self, peer] = ["a", "b"] as [PeerId, PeerId]
  /** The results on a LAN, and with an allowance of 300 ms. */
  const both = <A>(result: (allowanceMs: number) => A): ReadonlyArray<A> => [0, 300].map(result)

  it("a new host waits longer for a suspect's log, and for a follower's answer", () => {
    const state = Sync.initial({ self, deposed: null, forgot: false, quorum: null, sinceMs: 0 })
    const awaited = (allowanceMs: number) =>
      Sync.awaited(state, { nowMs: 500, health: new Map([[peer, { state: "suspect", allowanceMs }]]) })
    assert.deepStrictEqual(both(awaited), [[], [peer]])
    const shown = (allowanceMs: number): number => {
      const followers = new Followers(null)
      followers.expectLive([peer], new Map([[peer, { state: "up", allowanceMs }]]), 0)
      return followers.shownSeq(mainRoom, 9 as Seq, 1_500)
    }
    assert.deepStrictEqual(both(shown), [9, 0])
  })

  it("a new host outwaits a stalled stream before it starts without a live peer's log", () => {
    const state = Sync.initial({ self, deposed: null, forgot: false, quorum: null, sinceMs: 0 })
    const stage = (allowanceMs: number) => {
      const health = new Map([[peer, { state: "up" as const, allowanceMs }]])
      const context = { nowMs: 7_000, health, head: () => undefined }
      return Sync.step(state, { _tag: "accepted", whole: false }, context).state.stage
    }
    assert.deepStrictEqual(both(stage), ["over", "begun"])
  })

  it("a mute link is replaced later, and a twin has longer to answer", () => {
    const replaced = (allowanceMs: number) => {
      const links = new MuteLinks()
      return [0, 1_000].flatMap((nowMs) => links.next([peer], nowMs, allowanceMs))
    }
    assert.deepStrictEqual(both(replaced), [[peer], []])
    const finding = (allowanceMs: number) => {
      const newcomers = new Newcomers()
      return [0, 500].map((nowMs) => newcomers.meet("copy", 1, nowMs, allowanceMs)._tag).at(-1)
    }
    assert.deepStrictEqual(both(finding), ["silent", "pending"])
  })

  it("a thin client earns an allowance by its pongs, unless it is on this machine", () => {
    const allowanceOf = (isHere: boolean, roundTripMs: number): number => {
      let nowMs = 0
      const socket = { isOpen: () => true, bufferedBytes: () => 0, sendNewest: null, ask: () => nowMs += roundTripMs }
      const screen = new ClientSession(
        socket as never,
        { name: "Ada", isHere },
        null as never,
        { now: () => nowMs } as never
      )
      screen.probe()
      screen.answered()
      return screen.allowanceMs
    }
    assert.deepStrictEqual([allowanceOf(false, 2), allowanceOf(false, 200), allowanceOf(true, 200)], [0, 200, 0])
  })
})
