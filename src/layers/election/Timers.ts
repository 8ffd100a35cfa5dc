/**
 * Timers by name: each says once that its time is over, unless it was set anew or cancelled meanwhile. It is time that this
 * node has run: what others are given to answer is worth nothing to a node that cannot hear them.
 */
import { Effect } from "effect"
import { organ, repeatedly } from "../../services/Organs.ts"
import { Stalls } from "../../services/Stalls.ts"

/**
 * One fiber waits for all timers, since a change of host sets and cancels several, and a fiber for each would hold it up. It sleeps
 * for so many milliseconds at most: a shorter timer may take as long.
 */
const sleepMsMax = 25

export const make = Effect.fnUntraced(function*<Name extends string>(
  over: (name: Name, setting: object) => Effect.Effect<unknown>
) {
  const { ranMs, run } = yield* Stalls
  const settings = new Map<Name, { dueAtMs: number }>()
  const work = Effect.unsafeMakeLatch(false)

  const next = Effect.gen(function*() {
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
  yield* organ("the timers of the election", repeatedly(next))

  return {
    set: (name: Name, ms: number): Effect.Effect<void> =>
      Effect.sync(() => {
        settings.set(name, { dueAtMs: ranMs() + ms })
        work.unsafeOpen()
      }),
    cancel: (name: Name): Effect.Effect<unknown> => Effect.sync(() => settings.delete(name)),
    /** Whether it is of this setting that the time is over: of an earlier one it may be on its way yet. */
    isSet: (name: Name, setting: object): boolean => settings.get(name) === setting
  }
})
