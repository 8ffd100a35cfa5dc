import { Data, Effect, Fiber, Schedule } from "effect"
import { setImmediate } from "node:timers/promises"
import { setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { assert, it } from "vitest"
import { retry } from "../../../../src/layers/network/queues/Retry.ts"

setFlagsFromString("--expose-gc")
const collectGarbage = runInNewContext("gc") as () => void

class Outage extends Data.TaggedError("Outage") {}

/** How many of the errors of 100 failed attempts are still in memory while the next attempt runs. */
const errorsKept = async (retrying: typeof Effect.retry): Promise<number> => {
  const errors: Array<WeakRef<Outage>> = []
  const attempt = Effect.suspend(() => {
    if (errors.length === 100) return Effect.never
    const error = new Outage()
    errors.push(new WeakRef(error))
    return Effect.fail(error)
  })
  const fiber = Effect.runFork(retrying(Effect.timeout(attempt, "1 minute"), Schedule.forever))
  while (errors.length < 100) await setImmediate()
  await setImmediate()
  collectGarbage()
  const kept = errors.filter((error) => error.deref() !== undefined).length
  await Effect.runPromise(Fiber.interrupt(fiber))
  return kept
}

it("failed attempts do not stay in memory, as they do with Effect.retry", async () => {
  assert.isAbove(await errorsKept(Effect.retry), 90)
  // V8 itself may still hold a few.
  assert.isBelow(await errorsKept(retry), 20)
})
