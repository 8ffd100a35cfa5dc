/** An overloaded host still hears its players, because I/O runs between its ticks. */
import { it } from "@effect/vitest"
import { Effect } from "effect"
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
