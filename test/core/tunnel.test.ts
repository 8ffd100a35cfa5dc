import { describe, expect, it } from "vitest"
import { type Candidate, ReplicaChoice } from "../../src/core/tab/ReplicaChoice.ts"
import { Liveness } from "../../src/core/tab/TunnelLiveness.ts"
import { Joiner, split } from "../../src/core/tab/TunnelPieces.ts"
import type { PeerId } from "../../src/protocol/Ids.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"

describe("the choice of replica", () => {
  const fit = { isLinked: true, hasRules: true, isFailing: false, isWeak: false, host: "a" as PeerId }
  /** Chooses among a, b and so on, which it prefers in that order. */
  const chooser = () => {
    const choice = new ReplicaChoice(() => 0)
    return (nowMs: number, ...all: Array<Partial<Candidate>>) => {
      const { kept, server } = choice.choose(all.map((one, at) => ({ ...fit, id: "abc"[at] as PeerId, ...one })), nowMs)
      return `${server?.id ?? "-"} ${[...kept].sort().join("")}`
    }
  }
  const far = { isLinked: false }

  it("dials further replicas while none answers", () => {
    const choose = chooser()
    expect([0, 3_999, 4_000, 8_000].map((ms) => choose(ms, far, far, far))).toEqual(["- a", "- a", "- ab", "- abc"])
  })

  it("dials a successor at once, while the replicas that it has lost are still listed", () => {
    const choose = chooser()
    choose(0, {}, far)
    expect([choose(1, far, far), choose(2, far, far, far), choose(3, far, far, far)]).toEqual([
      "- ab",
      "- abc",
      "- abc"
    ])
  })

  it("adds one spare later", () => {
    const choose = chooser()
    expect([choose(0, {}, far, far), choose(2_000, {}, far, far), choose(60_000, {}, {}, far)]).toEqual([
      "a a",
      "a ab",
      "a ab"
    ])
  })

  it("replaces a spare that has lost its host only if an election would be over", () => {
    const choose = chooser()
    choose(0, {}, {}, far)
    const hostless = (ms: number) => choose(ms, {}, { host: null }, far)
    expect([hostless(3_000), choose(3_040, {}, {}, far)]).toEqual(["a ab", "a ab"])
    expect([5_000, 6_499, 6_500].map(hostless)).toEqual(["a ab", "a ab", "a abc"])
  })

  it("dials another replica at once if both of its own have lost their host", () => {
    const choose = chooser()
    choose(0, {}, {}, far)
    expect(choose(3_000, { host: null }, { host: null }, far)).toBe("a abc")
  })

  it("leaves a failing replica at once, and is slow to return", () => {
    const choose = chooser()
    choose(0, {}, {})
    expect(choose(1, { isFailing: true }, {})).toBe("b ab")
    expect([2, 29_000, 31_000].map((ms) => choose(ms, {}, {}))).toEqual(["b ab", "b ab", "a ab"])
  })

  it("does not cross a split to balance the load", () => {
    const choose = chooser()
    choose(0, far, {})
    expect([1, 60_000].map((ms) => choose(ms, {}, { host: "b" as PeerId }))).toEqual(["b ab", "b ab"])
  })

  it("links with a replica that has other rules, but is not served by it", () => {
    expect(chooser()(0, { hasRules: false })).toBe("- a")
  })
})

describe("the liveness of a serving replica", () => {
  const streaming = (suspectAfterMs = 250) => {
    const liveness = new Liveness({ ...ClusterConfig.defaults, suspectAfterMs }, "server", 0, -1_000)
    for (let ms = -950; ms <= 0; ms += 50) liveness.heard(ms)
    return liveness
  }
  const next = (liveness: Liveness, count: number) =>
    Array.from({ length: count }, () => `${liveness.dueAtMs} ${liveness.check(liveness.dueAtMs)}`)

  it("is quick while views stream, and scales with the site's timeout", () => {
    expect(next(streaming(), 3)).toEqual(["200 probe", "450 suspect", "3450 abandon"])
    expect(next(streaming(2_000), 2)).toEqual(["1600 probe", "3600 suspect"])
  })

  it("is slower when idle, and more patient after a mistake", () => {
    const liveness = streaming()
    next(liveness, 2)
    liveness.heard(1_000)
    expect(next(liveness, 2)).toEqual(["2200 probe", "2700 suspect"])
  })

  it("excuses one stall of its own", () => {
    const liveness = streaming()
    expect([200, 5_000, 9_000].map((ms) => liveness.check(ms))).toEqual(["probe", "probe", "suspect"])
  })
})

it("joins a message's pieces, up to a limit", () => {
  const body = Uint8Array.from({ length: 600_000 }, (_, at) => at % 251)
  const through = (joiner: Joiner) => {
    let last: unknown
    split(1, body, (piece) => last = joiner.add(piece))
    return last
  }
  expect(Buffer.compare(through(new Joiner(600_000)) as Uint8Array, body)).toBe(0)
  expect(through(new Joiner(599_999))).toBe("too large")
})
