import { it } from "@effect/vitest"
import { type Clock, Duration, Effect, TestClock } from "effect"
import { assert } from "vitest"
import * as DeadlineTimer from "../../../../src/layers/network/queues/DeadlineTimer.ts"

it.scoped("wakes for a deadline that is earlier than the one it sleeps for", () =>
  Effect.gen(function*() {
    const due: Array<string> = []
    const timer = yield* DeadlineTimer.make("test", 50, (key: string) => void due.push(key))
    timer.set("late", 5_000)
    yield* TestClock.adjust(100)
    timer.set("early", 120)
    yield* TestClock.adjust(149)
    assert.deepEqual(due, [])
    yield* TestClock.adjust(1)
    assert.deepEqual(due, ["early"])
  }))

it.scoped("after a stall, a message that was waiting can still postpone a deadline", () =>
  Effect.gen(function*() {
    const clock = yield* Effect.clock
    let stalledNanos = 0n
    const stalling: Clock.Clock = Object.create(clock, {
      unsafeCurrentTimeNanos: { value: () => clock.unsafeCurrentTimeNanos() + stalledNanos },
      sleep: { value: clock.sleep.bind(clock) }
    })
    const due: Array<string> = []
    const timer = yield* Effect.withClock(DeadlineTimer.make("test", 50, (key: string) => void due.push(key)), stalling)
    for (const key of ["heard", "silent"]) timer.set(key, 500)
    yield* TestClock.adjust(100)
    stalledNanos = 2_000_000_000n
    yield* TestClock.adjust(410)
    timer.set("heard", 500)
    yield* TestClock.adjust(50)
    assert.deepEqual(due, ["silent"])
  }))

it.scoped("while every wake-up is late, a deadline passes only after the messages before it could be read", () =>
  Effect.gen(function*() {
    const clock = yield* Effect.clock
    const overloaded: Clock.Clock = Object.create(clock, {
      unsafeCurrentTimeNanos: { value: () => clock.unsafeCurrentTimeNanos() },
      sleep: { value: () => clock.sleep(Duration.millis(400)) }
    })
    const due: Array<readonly [string, number]> = []
    const making = DeadlineTimer.make("test", 50, (key: string, lagMs) => void due.push([key, lagMs]))
    const timer = yield* Effect.withClock(making, overloaded)
    timer.set("early", 100)
    timer.set("late", 600)
    yield* TestClock.adjust(800)
    assert.deepEqual(due, [["early", 400]])
    yield* TestClock.adjust(400)
    assert.deepEqual(due, [["early", 400], ["late", 400]])
  }))
