/** Writes a runner's or gateway's events to the log, at a limited rate. */
import { Effect, Runtime } from "effect"
import type { LogEvent } from "../../core/cluster/RegistryEvents.ts"
import { TokenBucket } from "../../core/network/admission/TokenBucket.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"

/** The burst is enough for a full cluster to join at once. */
const [linesPerSecond, burst] = [2, 256]

/**
 * Returns a synchronous function, which still works while the node shuts down. A line that follows dropped ones has
 * their number in `suppressed`.
 */
export const make: Effect.Effect<(event: LogEvent) => void> = Effect.gen(function*() {
  const [clock, run] = [yield* Effect.clock, Runtime.runSync(yield* Effect.runtime<never>())]
  const nowMs = (): number => Monotonic.nowMs(clock)
  const bucket = new TokenBucket(linesPerSecond, burst, nowMs())
  let suppressed = 0
  return ({ level, notes, text }: LogEvent): void => {
    if (!bucket.take(1, nowMs())) return void suppressed++
    const line = level === "info" ? Effect.logInfo(text) : Effect.logWarning(text)
    run(Effect.annotateLogs(line, suppressed === 0 ? notes : { ...notes, suppressed }))
    suppressed = 0
  }
})
