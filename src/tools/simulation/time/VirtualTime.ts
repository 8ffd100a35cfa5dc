/**
 * Runs Effect programs in virtual time. The scheduler runs fiber tasks in a seeded order until none is left, then the
 * clock jumps to the next timer. Random is seeded too, so the same seed gives the same run on every machine. A run is
 * synchronous: code that waits for the real world is detected and fails the run.
 */
import { Cause, Clock, Context, Duration, Effect, Exit, Fiber, FiberRef, Option, Random, type Scope } from "effect"
import { Chance } from "./Chance.ts"
import * as FiberCleanup from "./FiberCleanup.ts"
import * as Leaks from "./Leaks.ts"
import { AnyClock, VirtualClock } from "./VirtualClock.ts"
import { type Order, VirtualProcess, VirtualScheduler } from "./VirtualScheduler.ts"

export interface Options {
  /**
   * From 0 to 2^64 - 1.
   * @default 1
   */
  readonly seed?: number | bigint
  /**
   * The order in which ready fibers run.
   * @default "seeded"
   */
  readonly order?: Order
  /**
   * The virtual time within which the effect must finish.
   * @default "1 hour"
   */
  readonly timeLimit?: Duration.DurationInput
  /** Called whenever no task is ready, before time advances. An exception from it ends the run. */
  readonly onRest?: (moment: Moment) => void
}

/** The progress of a run. */
export interface Moment {
  /** Virtual milliseconds since the start. */
  readonly elapsedMs: number
  /** Tasks run so far. */
  readonly tasks: number
  /** Pending timers. */
  readonly timers: number
}

/** The effect is deadlocked (no fiber can run and no timer is set), or it exceeded the time limit. */
export class StuckError extends Error {
  override readonly name = "StuckError"
}

/** The run's reference clock, from which `MachineClock`s can be derived. */
export const clock: Effect.Effect<VirtualClock> = Effect.clockWith((found) =>
  found instanceof VirtualClock
    ? Effect.succeed(found)
    : Effect.dieMessage("VirtualTime.clock needs a virtual-time run")
)

/** Creates a process that can be paused and crashed. Run an effect on it with `Effect.withScheduler`. */
export const process: Effect.Effect<VirtualProcess> = Effect.flatMap(
  FiberRef.get(FiberRef.currentScheduler),
  (scheduler) =>
    scheduler instanceof VirtualScheduler
      ? Effect.sync(() => new VirtualProcess(scheduler))
      : Effect.dieMessage("VirtualTime.process needs a virtual-time run and cannot be used inside another process")
)

/**
 * Runs the effect in virtual time and returns its exit.
 *
 * @throws StuckError, RestlessError or LeakError, which indicate bugs in the program, and any exception from `onRest`.
 */
export const runExit = <A, E>(effect: Effect.Effect<A, E, Scope.Scope>, options: Options = {}): Exit.Exit<A, E> => {
  const chance = new Chance(BigInt(options.seed ?? 1))
  const scheduler = new VirtualScheduler(chance.stream("scheduler"), options.order ?? "seeded")
  const time = new VirtualClock()
  const limit = Duration.toMillis(options.timeLimit ?? Duration.hours(1)) * 1e6
  const { onRest } = options
  const random = chance.stream("Math.random")
  const crypto = chance.stream("crypto")
  const world = {
    beganMs: time.unsafeCurrentTimeMillis(),
    nowMs: () => runningOn(time).unsafeCurrentTimeMillis(),
    elapsedMs: () => runningOn(time).elapsedMs,
    monotonicNanos: () => runningOn(time).unsafeCurrentTimeNanos(),
    random: () => random.float(),
    entropy: () => crypto.uint32()
  }
  const releaseFibers = FiberCleanup.prepare()
  const body = (check: () => void): Exit.Exit<A, E> => {
    const fiber = Effect.runFork(
      Effect.scoped(effect).pipe(
        Effect.withClock(time),
        Effect.withRandom(Random.make(chance.stream("Random").randomSeed()))
      ),
      { scheduler }
    )
    for (;;) {
      scheduler.drain(time.elapsedNanos)
      check()
      onRest?.({ elapsedMs: time.elapsedMs, tasks: scheduler.count, timers: time.timers.size })
      const exit = fiber.unsafePoll()
      if (exit !== null) return exit
      if (!time.jump(limit)) throw new StuckError(whyStuck(time, limit))
    }
  }
  try {
    return Leaks.watched(world, body)
  } finally {
    releaseFibers()
  }
}

/** The clock of the current fiber's machine, or the reference clock if there is none. */
const runningOn = (time: VirtualClock): AnyClock => {
  const fiber = Fiber.getCurrentFiber()
  if (Option.isNone(fiber)) return time
  const found = Context.get(fiber.value.currentDefaultServices, Clock.Clock)
  return found instanceof AnyClock ? found : time
}

const whyStuck = (time: VirtualClock, limit: number): string =>
  time.timers.nextAt() === null || time.timers.nextAt() === Number.POSITIVE_INFINITY
    ? "the program is deadlocked: no fiber can run and no timer is set"
    : `the program did not finish within ${limit / 1e6} ms of virtual time`

/**
 * Runs the effect in virtual time and returns its result.
 *
 * @throws the effect's failure, and the same errors as `runExit`.
 * @example
 * ```ts
 * // Returns 42 immediately.
 * VirtualTime.runSync(Effect.delay(Effect.succeed(42), "10 minutes"), { seed: 7 })
 * ```
 */
export const runSync = <A, E>(effect: Effect.Effect<A, E, Scope.Scope>, options: Options = {}): A => {
  const exit = runExit(effect, options)
  if (Exit.isSuccess(exit)) return exit.value
  throw Cause.squash(exit.cause)
}
