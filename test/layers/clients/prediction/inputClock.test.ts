/** The clock of a predicting client, against a model of a host at 60 Hz and the path to it. */
import { assert, it } from "vitest"
import { InputClock } from "../../../../src/core/client/prediction/InputClock.ts"
import { source } from "../../../../src/core/data/Random.ts"

const tickMs = 1_000 / 60

/** `unseenMs` delays the views but not the pongs. With `mergesViews`, the node shows only every other tick. */
const model = (inputDelayTicks = 0) => {
  const clock = new InputClock({ tickRate: 60, inputDelayTicks })
  const random = source(1)
  const path = { roundTripMs: 200, jitterMs: 20, unseenMs: 0, loss: 0, mergesViews: false, isSilent: false, epoch: 1 }
  const arriving: Array<{ readonly atMs: number; readonly deliver: () => void }> = []
  const inputs: Array<{ readonly named: number; readonly atMs: number }> = []
  let applied: Array<number> = []
  let [nowMs, tick, number, nextTickMs, time] = [0, 0, 0, 0, 0]
  const wayMs = () => (path.roundTripMs + (2 * random() - 1) * path.jitterMs) / 2 + (random() < path.loss ? 200 : 0)

  const hostTick = (onLanded: (lateTicks: number) => void): void => {
    tick++
    while (inputs[0] !== undefined && inputs[0].atMs <= nowMs && inputs[0].named <= tick) {
      applied.push(inputs[0].named)
      onLanded(tick - inputs.shift()!.named)
    }
    if (path.mergesViews && tick % 2 === 1) return
    const [seen, acknowledged] = [{ clock: tick, epoch: path.epoch, number: ++number }, applied]
    applied = []
    const deliver = (): void => {
      clock.viewed(seen, nowMs)
      for (const named of acknowledged) clock.landed(named, seen.clock)
    }
    arriving.push({ atMs: nowMs + wayMs() + path.unseenMs, deliver })
  }

  /** Plays with ten inputs a second. `leadMs` is how far the clock ends up ahead of the host's. */
  const play = (seconds: number) => {
    const seen = { inputs: 0, late: 0, slowest: Infinity, fastest: 0 }
    for (const endMs = nowMs + seconds * 1_000; nowMs < endMs; nowMs += 4) {
      if (path.isSilent) nextTickMs = nowMs
      else if (nowMs >= nextTickMs) {
        nextTickMs += tickMs
        hostTick((lateTicks) => void (seen.inputs++, seen.late += Number(lateTicks > 0)))
      }
      while (arriving[0] !== undefined && arriving[0].atMs <= nowMs) arriving.shift()!.deliver()
      if (nowMs % 1_000 === 0) clock.measured(wayMs() + wayMs())
      if (random() < 0.04) inputs.push({ named: clock.tickFor(nowMs), atMs: nowMs + wayMs() })
      if (nowMs % 16 !== 0) continue
      const pace = (clock.timeAt(nowMs) - time) * tickMs / 16
      time = clock.timeAt(nowMs)
      Object.assign(seen, { slowest: Math.min(seen.slowest, pace), fastest: Math.max(seen.fastest, pace) })
    }
    const leadMs = (clock.timeAt(nowMs) - tick - 1) * tickMs + nextTickMs - nowMs
    return { ...seen, punctual: 1 - seen.late / seen.inputs, leadMs }
  }
  return { path, play }
}

it("lands 99 % of the inputs at 200 ms with jitter, with a small margin and at a steady pace", () => {
  const { play } = model()
  play(3)
  const { fastest, leadMs, punctual, slowest } = play(60)
  assert.isAbove(punctual, 0.99)
  assert.closeTo(leadMs, 125, 20)
  assert.deepEqual([slowest > 0.9, fastest < 1.1], [true, true])
})

it("follows a path that gets longer and shorter again, without a jump", () => {
  const { path, play } = model()
  play(5)
  for (const roundTripMs of [400, 50]) {
    path.roundTripMs = roundTripMs
    const { fastest, slowest } = play(8)
    assert.deepEqual([slowest > 0.49, fastest < 1.51], [true, true])
    const { leadMs, punctual } = play(10)
    assert.isAbove(punctual, 0.98)
    assert.closeTo(leadMs, roundTripMs / 2 + 30, 30)
  }
})

it("does not count a longer path twice, although late inputs show it before the pings do", () => {
  const { path, play } = model()
  Object.assign(path, { roundTripMs: 20 })
  play(0.5)
  path.roundTripMs = 200
  assert.closeTo(play(5).leadMs, 125, 25)
})

it("learns a delay that no ping shows, and forgets it once it is gone", () => {
  const { path, play } = model()
  path.unseenMs = 150
  play(5)
  assert.isAbove(play(120).punctual, 0.985)
  path.unseenMs = 0
  assert.closeTo(play(45).leadMs, 125, 20)
})

it.each([{ loss: 0.02 }, { mergesViews: true }])("does not run further ahead because of %o", (change) => {
  const { path, play } = model()
  Object.assign(path, change)
  for (let round = 0; round < 6; round++) assert.isBelow(play(10).leadMs, 170)
})

it("runs through a failover, and then slows down until the room has caught up", () => {
  const { path, play } = model()
  play(5)
  path.isSilent = true
  assert.isAbove(play(0.28).slowest, 0.9)
  Object.assign(path, { isSilent: false, epoch: 2 })
  const { leadMs, punctual, slowest } = play(1.5)
  assert.deepEqual([punctual, slowest > 0.49], [1, true])
  assert.closeTo(leadMs, 125, 25)
})

it("stops during a long silence, close enough for the host to accept its ticks", () => {
  const { path, play } = model()
  play(5)
  path.isSilent = true
  assert.isBelow(play(10).leadMs, 800)
  Object.assign(path, { isSilent: false, epoch: 2 })
  assert.closeTo(play(3).leadMs, 125, 25)
})

it("runs less far ahead by the input delay", () => {
  const { play } = model(3)
  play(3)
  const { leadMs, punctual } = play(20)
  assert.isAbove(punctual, 0.99)
  assert.closeTo(leadMs, 125 - 3 * tickMs, 20)
})
