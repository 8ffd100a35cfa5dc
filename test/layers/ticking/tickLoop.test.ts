/** The tick loop leaves room for I/O and for the election. */
import { it } from "@effect/vitest"
import { Effect, TestClock } from "effect"
import { strict as assert } from "node:assert"
import type { HostContext } from "../../../src/layers/ticking/HostContext.ts"
import * as TickLoop from "../../../src/layers/ticking/TickLoop.ts"

it.live("ticks that overrun their period do not starve other work", () =>
  Effect.gen(function*() {
    const nowMs = () => performance.now()
    const hosting = { running: true, nextTickAt: nowMs(), knownStall: 0, isSure: () => true }
    let [ticks, turns] = [0, 0]
    const turn = (): void => {
      turns++
      if (hosting.running) setImmediate(turn)
    }
    setImmediate(turn)
    const running = yield* Effect.makeLatch(true)
    const loop = TickLoop.make({ hosting, nowMs, periodMs: 5 } as unknown as HostContext, {
      doze: { begin: () => null } as never,
      election: {} as never,
      medium: { away: () => null } as never,
      running,
      stalls: { lastEnd: Effect.succeed(0) } as never,
      tick: () =>
        Effect.sync(() => {
          for (const until = nowMs() + 7; nowMs() < until;);
          if (++ticks === 20) hosting.running = false
        })
    })
    yield* Effect.raceFirst(loop, Effect.repeat(Effect.sleep(5), { until: () => !hosting.running }))
    assert.equal(ticks, 20)
    assert.ok(turns >= 10, `${turns} turns in ${ticks} ticks`)
  }))

it.scoped("after a stall, an election without `hasNoticed` gets a moment before the next tick", () =>
  Effect.gen(function*() {
    const clock = yield* Effect.clock
    const hosting = { running: true, nextTickAt: 0, knownStall: -1, isSure: () => true }
    const context = { hosting, nowMs: () => clock.unsafeCurrentTimeMillis(), periodMs: 5 } as unknown as HostContext
    let ticks = 0
    yield* Effect.forkScoped(TickLoop.make(context, {
      doze: { begin: () => null } as never,
      election: {} as never,
      medium: { away: () => null } as never,
      running: yield* Effect.makeLatch(true),
      stalls: { lastEnd: Effect.succeed(0) } as never,
      tick: () => Effect.sync(() => void ticks++)
    }))
    yield* Effect.repeatN(Effect.yieldNow(), 10)
    assert.equal(ticks, 0)
    yield* TestClock.adjust(1)
    assert.equal(ticks, 1)
  }))

it.scoped("a slow game notices a stall before its next tick, and keeps its pace", () =>
  Effect.gen(function*() {
    const clock = yield* Effect.clock
    const hosting = { running: true, nextTickAt: 1_000, knownStall: -1, isSure: () => true }
    const context = { hosting, nowMs: () => clock.unsafeCurrentTimeMillis(), periodMs: 1_000 } as unknown as HostContext
    const ticks: Array<number> = []
    yield* Effect.forkScoped(TickLoop.make(context, {
      doze: { begin: () => null } as never,
      election: {} as never,
      medium: { away: () => null } as never,
      running: yield* Effect.makeLatch(true),
      stalls: { lastEnd: Effect.succeed(0) } as never,
      tick: () => Effect.sync(() => void ticks.push(context.nowMs()))
    }))
    yield* TestClock.adjust(100)
    assert.equal(hosting.knownStall, 0)
    yield* TestClock.adjust(900)
    assert.deepEqual(ticks, [1_000])
  }))
