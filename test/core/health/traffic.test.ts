import { expect, it } from "vitest"
import * as Health from "../../../src/core/election/health/State.ts"
import { step } from "../../../src/core/election/health/Step.ts"
import { TooSlow } from "../../../src/core/election/health/TooSlow.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"

const peerId = "peer" as PeerId
const options = { beatEveryMs: 50, suspectAfterMs: 250, abandonAfterMs: 10_000, stalledAfterMs: 2_000 }

/** Two nodes that have streamed for a while. Returns a function that runs them and lists the outputs of both. */
const pair = (isPeerOlder: boolean) => {
  const nodes = [true, !isPeerOlder].map((countsTraffic) => ({ ...Health.initial(options, null), countsTraffic }))
  for (const node of nodes) step(node, { _tag: "up", now: 0, peer: { peerId, via: [] } })
  const bytes = [0, 0]
  let now = 0
  const run = (ticks: number, fault?: "stall" | "cut") => {
    const tags: Array<string> = []
    for (const endMs = now + 50 * ticks; now < endMs;) {
      now += 50
      nodes.forEach((node, at) => {
        if (fault === undefined || at === 0) bytes[at]!++
        for (const output of step(node, { _tag: "tick", now, held: 0, streamed: () => bytes[at]! })) {
          tags.push(output._tag)
          if (output._tag !== "beat" || (fault === "cut" && at === 0)) continue
          step(nodes[1 - at]!, { _tag: "heard", now, from: peerId, heartbeat: output.heartbeat, way: "link" })
        }
        expect(Health.invariants(node)).toEqual([])
      })
    }
    return (tag: string) => tags.filter((one) => one === tag).length
  }
  run(40)
  return run
}

it("omits heartbeats only if both nodes count traffic", () => {
  expect([false, true].map((isPeerOlder) => pair(isPeerOlder)(20)("beat"))).toEqual([10, 40])
})

it.each([0, 1, 2, 3])("tells a stalled stream from a cut in one direction, %i ticks after a heartbeat", (ticks) => {
  const [stalled, cut] = [pair(false), pair(false)]
  for (const run of [stalled, cut]) run(ticks)
  expect(stalled(15, "stall")("suspected")).toBe(0)
  expect(cut(5, "cut")("suspected")).toBe(1)
  expect(cut(7, "cut")("suspected")).toBe(1)
})

/** Runs two nodes whose streams begin at these ticks, and loses the heartbeats of one tick. Counts the suspicions. */
const suspicions = (suspectAfterMs: number, begins: ReadonlyArray<number>, lost: number, pause = Infinity) => {
  const nodes = begins.map(() => ({ ...Health.initial({ ...options, suspectAfterMs }, null), countsTraffic: true }))
  for (const node of nodes) step(node, { _tag: "up", now: 0, peer: { peerId, via: [] } })
  let count = 0
  for (let tick = 1; tick < 45; tick++) {
    const now = 50 * tick
    const outputs = nodes.map((node, at) => {
      const streamed = () => Math.max(0, Math.min(tick, at === 0 ? pause : Infinity) - begins[at]!)
      return step(node, { _tag: "tick", now, held: 0, streamed })
    })
    for (const [at, all] of outputs.entries()) {
      for (const output of all) {
        if (output._tag === "suspected") count++
        if (output._tag !== "beat" || tick === lost) continue
        step(nodes[1 - at]!, { _tag: "heard", now, from: peerId, heartbeat: output.heartbeat, way: "link" })
      }
    }
  }
  return count
}

it.each([150, 200, 250])("suspects nobody when streams begin or end, with a timeout of %i ms", (suspectAfterMs) => {
  for (let lag = 0; lag < 8; lag++) {
    for (let lost = 18; lost < 40; lost++) {
      expect(suspicions(suspectAfterMs, [0, lag], lost), `lag ${lag}, tick ${lost} lost`).toBe(0)
    }
    expect(suspicions(suspectAfterMs, [0, 0], 0, 30 + lag), `pause at ${30 + lag}`).toBe(0)
  }
})

it("does not count an idle period against a node's speed", () => {
  const tooSlow = new TooSlow(50)
  const look = (seconds: number, sent: number) => tooSlow.look(1_000 * seconds, () => new Map([[peerId, sent]]))
  for (let seconds = 0; seconds < 5; seconds++) look(seconds, 20 * seconds)
  tooSlow.pause()
  look(60, 200)
  look(61, 220)
  expect(tooSlow.well).toEqual([peerId])
})
