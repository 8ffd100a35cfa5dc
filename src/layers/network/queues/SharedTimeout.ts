/**
 * `Effect.timeout` starts a timer in a second fiber and interrupts it again, which costs more than a typical request.
 * Requests with the same limit expire in order, so one timer serves them all.
 */
import { Effect, Exit, Fiber, FiberId } from "effect"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { repeatedly, runner, supervised } from "../../../services/node/Supervisor.ts"

interface Deadline {
  readonly atMs: number
  readonly isExcused: () => boolean
}

const never = (): boolean => false

/**
 * Returns a function that interrupts a request after `withinMs`, and then fails with `late`. If `isExcused` holds at that
 * time, the request gets as long again.
 */
export const make = Effect.fnUntraced(function*<Late>(name: string, withinMs: number, late: Late) {
  const run = yield* runner(name)
  const nowMs = yield* Monotonic.reader
  const deadlines = new Map<Fiber.RuntimeFiber<unknown, unknown>, Deadline>()
  const expire = Effect.suspend(() => {
    for (const [fiber, { atMs, isExcused }] of deadlines) {
      if (atMs > nowMs()) return Effect.sleep(Math.max(1, atMs - nowMs()))
      deadlines.delete(fiber)
      if (isExcused()) deadlines.set(fiber, { atMs: nowMs() + withinMs, isExcused })
      else fiber.unsafeInterruptAsFork(FiberId.none)
    }
    return Effect.sleep(withinMs)
  })
  yield* supervised(name, repeatedly(expire))

  return <A, E>(request: Effect.Effect<A, E>, isExcused = never): Effect.Effect<A, E | Late> =>
    Effect.suspend(() => {
      const fiber = run(Effect.exit(Effect.interruptible(request)))
      deadlines.set(fiber, { atMs: nowMs() + withinMs, isExcused })
      return Effect.flatMap(
        Effect.onInterrupt(fiber.await, () => Fiber.interrupt(fiber)),
        (exit): Effect.Effect<A, E | Late> => {
          const result = Exit.flatten(exit)
          return deadlines.delete(fiber) || Exit.isSuccess(result) ? result : Effect.fail(late)
        }
      )
    })
})
