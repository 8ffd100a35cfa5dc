/**
 * Named timers. Each fires once, unless it is reset or cancelled first. They count only the time that this node was
 * running, because a stalled node could not have heard the answer that it is waiting for.
 */
import { Effect } from "effect"
import { Stalls } from "../../../services/network/Stalls.ts"
import { idleMs, whileIdle } from "../../../services/node/Activity.ts"
import { repeatedly, supervised } from "../../../services/node/Supervisor.ts"

/**
 * The longest sleep, in milliseconds; a shorter timer may take this long to fire. One fiber serves all timers, because
 * a failover sets and cancels several, and a fiber for each would slow it down.
 */
const sleepMsMax = 25

/** While `rest` returns an effect, no timer is urgent. They fire when it completes. */
export const make = Effect.fnUntraced(function*<Name extends string>(
  over: (name: Name, setting: object) => Effect.Effect<unknown>,
  rest: () => Effect.Effect<void> | null
) {
  const { ranMs, run } = yield* Stalls
  /** Each `set` makes a new entry, whose identity marks its timeout. A timer that has fired is due at Infinity. */
  const settings = new Map<Name, { dueAtMs: number; readonly ms: number }>()
  const work = Effect.unsafeMakeLatch(false)

  const next = Effect.gen(function*() {
    // Only a host's repetitions run in an idle cluster.
    yield* whileIdle(idleMs)
    const resting = rest()
    if (resting !== null) {
      work.unsafeClose()
      const isSet = yield* Effect.raceFirst(Effect.as(work.await, true), Effect.as(resting, false))
      if (isSet) return
    }
    const nowMs = ranMs()
    const soonestMs = Math.min(...Array.from(settings.values(), ({ dueAtMs }) => dueAtMs))
    if (soonestMs === Infinity) {
      work.unsafeClose()
      return yield* work.await
    }
    const untilMs = Math.min(soonestMs, nowMs + sleepMsMax)
    yield* run(untilMs - nowMs)
    for (const [name, setting] of settings) {
      if (setting.dueAtMs > untilMs) continue
      setting.dueAtMs = Infinity
      yield* over(name, setting)
    }
  })
  yield* supervised("election timers", repeatedly(next))

  return {
    set: (name: Name, ms: number): Effect.Effect<void> =>
      Effect.sync(() => {
        settings.set(name, { dueAtMs: ranMs() + ms, ms })
        work.unsafeOpen()
      }),
    cancel: (name: Name): Effect.Effect<unknown> => Effect.sync(() => settings.delete(name)),
    /** How far a timer has run, or null if it is not running. */
    progress: (name: Name): { readonly elapsedMs: number; readonly timeoutMs: number } | null => {
      const { dueAtMs = Infinity, ms = 0 } = settings.get(name) ?? {}
      return dueAtMs === Infinity ? null : { elapsedMs: ms - (dueAtMs - ranMs()), timeoutMs: ms }
    },
    /** Whether `setting` is the timer's current one. A timeout from an earlier setting may still be in the mailbox. */
    isSet: (name: Name, setting: object): boolean => settings.get(name) === setting
  }
})
