/** The tick loop leaves room for I/O and for the election. */
import { it } from "@effect/vitest"
import { Effect, TestClock } from "effect"
import { strict as assert } from "node:assert"
import type { HostContext } from "../../../../src/layers/peer/ticking/HostContext.ts"
import { HostLock } from "../../../../src/layers/peer/ticking/HostLock.ts"
import * as TickLoop from "../../../../src/layers/peer/ticking/TickLoop.ts"

const followers = { size: 0, isCutOff: () => false }

const loopOf = (context: object, tick: () => void, lock = new HostLock(() => {})) =>
  TickLoop.make({ ...context, config: {}, detector: { health: Effect.succeed(new Map()) } } as unknown as HostContext, {
    doze: { begin: () => null } as never,
    election: {} as never,
    takeHeld: () => null,
    lock,
    medium: { away: () => null } as never,
    ordering: { tick: () => Effect.sync(tick), lacksMainRoom: () => false } as never,
    running: Effect.unsafeMakeLatch(true),
    stalls: { lastEnd: Effect.succeed(0) } as never
  })

it.live("ticks that overrun their period do not starve other work", () =>
  Effect.gen(function*() {
    const nowMs = () => performance.now()
    const hosting = { running: true, nextTickAt: nowMs(), knownStall: 0, isSure: () => true, followers }
    let [ticks, turns] = [0, 0]
    const turn = (): void => {
      turns++
      if (hosting.running) setImmediate(turn)
    }
    setImmediate(turn)
    const loop = loopOf({ hosting, nowMs, periodMs: 5 }, () => {
      for (const until = nowMs() + 7; nowMs() < until;);
      if (++ticks === 20) hosting.running = false
    })
    yield* Effect.raceFirst(loop, Effect.repeat(Effect.sleep(5), { until: () => !hosting.running }))
    assert.equal(ticks, 20)
    assert.ok(turns >= 10, `${turns} turns in ${ticks} ticks`)
  }))

it.scoped("a slow game notices a stall before its next tick, and keeps its pace", () =>
  Effect.gen(function*() {
    const clock = yield* Effect.clock
    const hosting = { running: true, nextTickAt: 1_000, knownStall: -1, isSure: () => true, followers }
    const context = { hosting, nowMs: () => clock.unsafeCurrentTimeMillis(), periodMs: 1_000 }
    const ticks: Array<number> = []
    yield* Effect.forkScoped(loopOf(context, () => void ticks.push(context.nowMs())))
    yield* TestClock.adjust(100)
    assert.equal(hosting.knownStall, 0)
    yield* TestClock.adjust(900)
    assert.deepEqual(ticks, [1_000])
  }))

it.scoped.each([true, false])(
  "a tick waits for the lock, and needs a host that is still running: %s",
  (isRunning) =>
    Effect.gen(function*() {
      const clock = yield* Effect.clock
      const hosting = { running: true, nextTickAt: 10, knownStall: 0, isSure: () => true, followers }
      const context = { hosting, nowMs: () => clock.unsafeCurrentTimeMillis(), periodMs: 100 }
      const lock = new HostLock(() => {})
      const ticks: Array<number> = []
      yield* Effect.forkScoped(lock.run(Effect.map(Effect.sleep(30), () => hosting.running = isRunning)))
      yield* Effect.forkScoped(loopOf(context, () => void ticks.push(context.nowMs()), lock))
      yield* TestClock.adjust(50)
      assert.deepEqual(ticks, isRunning ? [30] : [])
    })
)
