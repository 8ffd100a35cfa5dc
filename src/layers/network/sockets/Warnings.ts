/** Warnings about remote clients. Each kind is logged at most once a minute, so that a client cannot flood the log. */
import { Effect } from "effect"
import { runner } from "../../../services/node/Supervisor.ts"

const onceInMs = 60_000

/**
 * The warning for a flooded port. `what` names the traffic, such as "datagrams", and `whom` the port, such as "links".
 */
export const flooded = (what: string, whom: string): string =>
  `Too many ${what} on the port for ${whom}; the excess is being dropped. If this is not an attack, reduce the load.`

/**
 * Creates `warn(text, notes)`. The text identifies the kind of warning, and should say what happened and what to do.
 * `notes` become log annotations.
 */
export const make = Effect.gen(function*() {
  const clock = yield* Effect.clock
  const run = yield* runner("rate-limited warnings")
  const loggedAtMs = new Map<string, number>()
  return (text: string, notes: Readonly<Record<string, unknown>>): void => {
    const nowMs = clock.unsafeCurrentTimeMillis()
    if (nowMs - (loggedAtMs.get(text) ?? -Infinity) < onceInMs) return
    loggedAtMs.set(text, nowMs)
    run(Effect.annotateLogs(Effect.logWarning(text), notes))
  }
})
