import { assert, describe, it } from "vitest"
import type { ReceivedView } from "../../../src/core/client/session/Views.ts"
import { PrivateMotion, type PrivateMotionSettings } from "../../../src/core/client/smoothing/PrivateMotion.ts"
import type { Points } from "../../../src/core/client/smoothing/Smoothing.ts"
import type { SeatId } from "../../../src/protocol/Ids.ts"
import { fc } from "../../setup/chance.ts"

const tickMs = 50

/** A client of seat 1, whose private views are their own points. */
const client = (settings: Partial<PrivateMotionSettings> = {}) => {
  const motion = new PrivateMotion({
    tickRate: 20,
    seat: 1 as SeatId,
    track: (points) => points as Points,
    predict: (points) => points,
    unsentTicks: 0,
    failed: (_, thrown) => assert.fail(`${thrown}`),
    ...settings
  })
  const show = (clock: number, privateView: Points, { atMs = clock * tickMs, epoch = 1, seat = 1 } = {}): void => {
    const view = { clock, seq: clock, match: null, lineage: [{ reign: { epoch, host: "a" }, seq: 0, clock: 0 }] }
    motion.viewed({ epoch, view, own: { seat, ack: [0, 0], privateView } } as unknown as ReceivedView, [], atMs)
  }
  return { motion, show, draw: (atMs: number) => motion.draw({}, atMs).points }
}

describe("PrivateMotion", () => {
  it("never draws an object on its way from an earlier visit", async () => {
    const view = fc.record({ ticks: fc.nat(3), afterMs: fc.nat(200), isSeen: fc.boolean() })
    const names = fc.constantFrom("1", "rock", "constructor")
    await fc.assert(fc.property(fc.array(view, { minLength: 30 }), names, fc.nat(2), (views, name, unsentTicks) => {
      const { draw, show } = client({ unsentTicks })
      let [clock, atMs, visit] = [0, 0, 0]
      for (const { afterMs, isSeen, ticks } of views) {
        if (!isSeen) visit++
        const points = isSeen ? { [name]: [visit] } : {}
        show(clock += ticks, points, { atMs })
        assert.deepEqual([draw(atMs), draw(atMs += afterMs)], [points, points])
      }
    }))
  })

  it.each([["a long gap", 20, 1], ["a reconnect", 12, 1], ["another history", 11, 2]] as const)(
    "jumps after %s",
    (cause, clock, epoch) => {
      const { draw, motion, show } = client()
      show(10, { 1: [0], rock: [0] })
      draw(clock * tickMs)
      if (cause === "a reconnect") motion.reconnected()
      show(clock, { 1: [50], rock: [50] }, { epoch })
      assert.deepEqual(draw(clock * tickMs + 16), { 1: [50], rock: [50] })
    }
  )

  it("skips the views that a stalled connection delivers at once", () => {
    const { draw, show } = client()
    show(0, { rock: [0] })
    draw(1_000)
    for (let clock = 1; clock <= 20; clock++) show(clock, { rock: [clock] }, { atMs: 1_000 })
    assert.isAbove(draw(1_016)["rock"]![0]!, 10)
  })

  it("draws nothing of another seat's view", () => {
    const { draw, show } = client()
    show(0, { rock: [0] }, { seat: 2 })
    assert.deepEqual(draw(0), {})
  })

  it("predicts only the seat's own objects, and does not track them again in every frame", () => {
    let calls = 0
    const { draw, show } = client({
      track: (points) => {
        calls++
        return points as Points
      },
      predict: () => ({ "1": [9], "1:shield": [9], "12": [9] })
    })
    show(0, { "1": [0], "1:shield": [0], "12": [0] })
    for (let atMs = 0; atMs < tickMs; atMs++) assert.deepEqual(draw(atMs), { "1": [9], "1:shield": [9], "12": [0] })
    assert.equal(calls, 3)
  })

  it.each(
    [
      ["trackPrivate", { track: () => ({ 1: { x: 0 } as never }) }, {}],
      ["predictPrivate", { predict: () => undefined }, { 1: [0] }]
    ] as const
  )("reports a mistake in %s, and keeps drawing", (name, settings, points) => {
    const failures = new Set<string>()
    const { draw, show } = client({ ...settings, failed: (one) => failures.add(one) })
    show(0, { 1: [0] })
    assert.deepEqual([draw(16), [...failures]], [points, [name]])
  })
})
