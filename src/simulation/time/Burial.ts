/** The end of a run. */
import { Effect, Exit, Fiber, FiberId } from "effect"
import { Organs } from "../../services/Organs.ts"

/**
 * A fiber of a run that is over, or of a process that crashed, never goes on. Effect keeps every root fiber that has not
 * ended, with all that hangs on it: so it ends, as far as that goes, without a step of its own.
 */
const bury = (fiber: Fiber.RuntimeFiber<unknown, unknown>): void => {
  const { setExitValue } = fiber as { readonly setExitValue?: (exit: Exit.Exit<never>) => void }
  setExitValue?.call(fiber, Exit.interrupt(FiberId.none))
}

/** Called as a run begins. What it returns buries all fibers that have begun since. */
export const prepare = (): () => void => {
  // Layers without organs of their own share those of the process, which would keep each run in memory too.
  const { living } = Effect.runSync(Organs)
  const before = new Set([...Effect.runSync(Fiber.roots), ...living])
  return () => {
    for (const fiber of Effect.runSync(Fiber.roots)) if (!before.has(fiber)) bury(fiber)
    for (const fiber of living) if (!before.has(fiber)) living.delete(fiber)
  }
}
