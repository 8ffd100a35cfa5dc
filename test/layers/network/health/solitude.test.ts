import { it } from "@effect/vitest"
import { Effect, Fiber, TestClock } from "effect"
import { strict as assert } from "node:assert"
import { Solitude } from "../../../../src/layers/network/health/Solitude.ts"

it.effect("tasks rest only after five seconds alone, and wake as soon as a peer links", () =>
  Effect.gen(function*() {
    const clock = yield* Effect.clock
    const solitude = new Solitude(() => clock.unsafeCurrentTimeMillis())
    yield* TestClock.adjust(4_999)
    assert.equal(solitude.rest(), null)
    yield* TestClock.adjust(1)
    const resting = yield* Effect.fork(Effect.map(solitude.rest()!, () => clock.unsafeCurrentTimeMillis()))
    yield* TestClock.adjust(300)
    solitude.count(1)
    assert.equal(yield* Fiber.join(resting), 5_300)
    assert.equal(solitude.rest(), null)
    solitude.count(0)
    assert.equal(solitude.rest(), null)
  }))
