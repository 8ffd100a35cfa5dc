/** Motion when the host's timers are coarse, as on Windows, so that ticks arrive early, late and in pairs. */
import { assert, describe, it } from "vitest"
import { Prediction } from "../../../src/core/client/prediction/Prediction.ts"
import { Smoothing } from "../../../src/core/client/smoothing/Smoothing.ts"

const tickMs = 1000 / 60
const timerMs = 15.625

/** An object at x = clock, so it should move exactly one unit per tick. */
interface Renderer {
  readonly push: (clock: number, nowMs: number) => void
  readonly sample: (nowMs: number) => number
}

const smoothed = (foreseenTicks: number) => (): Renderer => {
  const smoothing = new Smoothing({ tickRate: 60, snapBeyond: 120 })
  return {
    push: (clock, nowMs) =>
      smoothing.push(
        clock,
        { 1: [clock] },
        nowMs,
        Array.from({ length: foreseenTicks }, (_, i) => ({ 1: [clock + i + 1] }))
      ),
    sample: (nowMs) => smoothing.sample(nowMs)[1]![0]!
  }
}

const predicted = (): Renderer => {
  const prediction = new Prediction<number>({
    tickRate: 60,
    seat: 1,
    predict: (x) => x + 1,
    points: (x) => ({ 1: [x] }),
    snapBeyond: 120
  })
  return {
    push: (clock, nowMs) => prediction.push(clock, clock, 0, nowMs),
    sample: (nowMs) => prediction.sample(nowMs)!.points[1]![0]!
  }
}

/** Draws the latest view as it is, which shows how uneven the arrivals are. */
const raw = (): Renderer => {
  let latest = 0
  return { push: (clock) => latest = clock, sample: () => latest }
}

/** A timer fires at the first multiple of `timerMs` after its deadline, and every seventh wake-up is missed. */
const arrivalMs = (clock: number, phaseMs: number): number => {
  const wake = Math.ceil((clock * tickMs + phaseMs) / timerMs)
  return (wake % 7 === 3 ? wake + 1 : wake) * timerMs
}

/** The largest relative error of the drawn speed in any frame, after the first second. */
const speedError = (make: () => Renderer, everyTicks: number, hz: number, phaseMs: number): number => {
  const renderer = make()
  let [clock, before, worst] = [0, NaN, 0]
  for (let nowMs = arrivalMs(0, phaseMs); nowMs < 10_000; nowMs += 1000 / hz) {
    for (; arrivalMs(clock, phaseMs) <= nowMs; clock += everyTicks) renderer.push(clock, arrivalMs(clock, phaseMs))
    const x = renderer.sample(nowMs)
    if (nowMs > 1_000) worst = Math.max(worst, Math.abs((x - before) * hz / 60 - 1))
    before = x
  }
  return worst
}

describe("ticks from 15.6 ms timers", () => {
  it("stutter if they are drawn as they arrive", () => {
    assert.isAtLeast(speedError(raw, 1, 60, 0), 1)
  })

  it.each([
    ["other players, with a view per tick", smoothed(0), 1],
    ["other players, with ten views a second", smoothed(7), 6],
    ["predicted objects, with a view per tick", predicted, 1],
    ["predicted objects, with ten views a second", predicted, 6]
  ])("move %s within 15 per cent of their true speed in every frame", (_, make, everyTicks) => {
    for (const hz of [60, 144]) {
      for (const phaseMs of [0, 5, 11]) assert.isBelow(speedError(make, everyTicks, hz, phaseMs), 0.15, `${hz} Hz`)
    }
  })
})
