/** Runs a driver on Effect's `Clock` and `Random`, so that virtual time covers it. Timers end with the scope. */
import { Effect, FiberId, type Scope } from "effect"
import type { Clock } from "../../../browser/webrtc/Clock.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { runner } from "../../../services/node/Supervisor.ts"

export const make: Effect.Effect<Clock, never, Scope.Scope> = Effect.gen(function*() {
  const clock = yield* Effect.clock
  const random = yield* Effect.random
  const fork = yield* runner("relay timer")
  return {
    nowMs: () => Monotonic.nowMs(clock),
    dateMs: () => clock.unsafeCurrentTimeMillis(),
    random: () => Effect.runSync(random.next),
    after: (delayMs, run) => {
      let isCancelled = false
      const timer = fork(Effect.interruptible(Effect.delay(Effect.sync(() => isCancelled || run()), delayMs)))
      return () => {
        isCancelled = true
        timer.unsafeInterruptAsFork(FiberId.none)
      }
    }
  }
})
