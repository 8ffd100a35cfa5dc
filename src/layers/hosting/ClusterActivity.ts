/**
 * Drives `core/cluster/Idleness`. Most of an idle process's CPU time goes to waking up, so its tasks share one timer. The
 * timer is aligned to the wall clock, so that the peers' messages arrive together too; correctness does not depend on this.
 */
import { Duration, Effect, Layer } from "effect"
import { Idleness, slowBeatEveryMs, slowEveryMs } from "../../core/cluster/Idleness.ts"
import { alignedPauseMs } from "../../core/cluster/WakeUps.ts"
import { Activity, type ActivityService, idleMs, paced } from "../../services/node/Activity.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { repeatedly, supervised } from "../../services/node/Supervisor.ts"

/** A timer may fire this much too early by the wall clock. */
const earlyMs = 5

interface Resting {
  readonly periodMs: number
  /** The period of the wall clock in which the rest began. */
  readonly since: number
  readonly endsOnWaking: boolean
  readonly resume: (effect: Effect.Effect<void>) => void
}

interface Options extends Pick<ActivityService, "isTab"> {
  /** The interval between heartbeats while the process is slow. */
  readonly beatEveryMs: number
}

export const make = Effect.fnUntraced(function*({ beatEveryMs, isTab }: Options) {
  const clock = yield* Effect.clock
  const nowMs = () => Monotonic.nowMs(clock)
  const wallMs = () => clock.unsafeCurrentTimeMillis() + earlyMs
  const idleness = new Idleness(nowMs(), beatEveryMs)
  const conditions: Array<() => boolean> = []
  const resting = new Set<Resting>()
  const anyResting = Effect.unsafeMakeLatch(false)
  let isSlow = false

  const resume = (isOver: (one: Resting) => boolean): void => {
    for (const one of resting) if (isOver(one) && resting.delete(one)) one.resume(Effect.void)
  }
  const changed = (): void => {
    const wasSlow = isSlow
    isSlow = idleness.isSlow
    if (wasSlow && !isSlow) resume(({ endsOnWaking }) => endsOnWaking)
  }
  const lookForWork = (): void => {
    if (conditions.some((isBusy) => isBusy())) idleness.worked(nowMs())
  }

  const untilWakeUp = Effect.suspend(() => clock.sleep(Duration.millis(slowEveryMs + earlyMs - wallMs() % slowEveryMs)))
  const wakeUp = Effect.sync(() => {
    lookForWork()
    idleness.look(nowMs())
    changed()
    const atMs = wallMs()
    resume(({ periodMs, since }) => Math.floor(atMs / periodMs) !== since)
    if (resting.size === 0) anyResting.unsafeClose()
  })
  yield* supervised("idle timer", repeatedly(Effect.zipRight(anyResting.whenOpen(untilWakeUp), wakeUp)))

  const aligned = (pauseMs: number): Effect.Effect<void> | null => {
    // A browser may coarsen its wall clock.
    const ms = isTab ? null : alignedPauseMs(pauseMs, clock.unsafeCurrentTimeMillis())
    return ms === null ? null : clock.sleep(Duration.millis(ms))
  }

  return {
    isTab,
    stir: () => {
      idleness.worked(nowMs())
      changed()
    },
    busyWhile: (isBusy) => void conditions.push(isBusy),
    isPatient: () => idleness.step === "patient",
    slowMs: () => isSlow ? beatEveryMs : 0,
    rest: (pauseMs, restMs) =>
      !isSlow ? aligned(pauseMs) : Effect.async((resume) => {
        if (!isSlow && pauseMs < restMs) return resume(Effect.void)
        const periodMs = Math.ceil(restMs / slowEveryMs) * slowEveryMs
        const one = { periodMs, since: Math.floor(wallMs() / periodMs), endsOnWaking: pauseMs < restMs, resume }
        resting.add(one)
        anyResting.unsafeOpen()
        return Effect.sync(() => resting.delete(one))
      }),
    announce: () => {
      lookForWork()
      const step = idleness.announce(nowMs())
      changed()
      return step
    },
    heard: (peer, step) => {
      idleness.heard(peer, step, nowMs())
      changed()
    },
    linked: (peer, isUp) => {
      idleness.linked(peer, isUp, nowMs())
      changed()
    }
  } satisfies ActivityService as ActivityService
})

export const layer: Layer.Layer<never> = Layer.scoped(Activity, make({ beatEveryMs: slowBeatEveryMs, isTab: false }))

/** A node usually becomes idle when it announces that in its heartbeats. This is for one that sends none. */
export const layerAlone: Layer.Layer<never> = Layer.scopedDiscard(
  Effect.flatMap(
    Effect.suspend(() => service),
    ({ announce }) => supervised("idleness check", paced(slowBeatEveryMs, idleMs, Effect.sync(announce)))
  )
)

/** For the layers of runners, gateways and tabs, which always have one. */
export const service: Effect.Effect<ActivityService> = Effect.map(Activity, (activity) => activity!)
