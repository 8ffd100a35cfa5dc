/** Releases the fibers that are left over at the end of a run. */
import { Effect, Exit, Fiber, FiberId } from "effect"
import { Supervisor } from "../../../services/node/Supervisor.ts"

/**
 * The fibers of a finished run or a crashed process never resume, but Effect keeps every unfinished root fiber and all
 * that it references. This marks a fiber as finished without running any of its code.
 */
const release = (fiber: Fiber.RuntimeFiber<unknown, unknown>): void => {
  const { setExitValue } = fiber as { readonly setExitValue?: (exit: Exit.Exit<never>) => void }
  setExitValue?.call(fiber, Exit.interrupt(FiberId.none))
}

/** Call this at the start of a run. The returned function releases all fibers started since. */
export const prepare = (): () => void => {
  // Layers without their own `Supervisor` use the process-wide default, which would also keep each run in memory.
  const { living } = Effect.runSync(Supervisor)
  const before = new Set([...Effect.runSync(Fiber.roots), ...living])
  return () => {
    for (const fiber of Effect.runSync(Fiber.roots)) if (!before.has(fiber)) release(fiber)
    for (const fiber of living) if (!before.has(fiber)) living.delete(fiber)
  }
}
