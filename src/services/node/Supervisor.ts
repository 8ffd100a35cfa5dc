/**
 * Supervised fibers. A node must either work completely or stop: a dead node is replaced
 * within a frame, but a half-working one never is. So every fiber that must run for as long as its layer is started
 * here under a name. If it ends early for any reason, the node stops too.
 */
import {
  Cause,
  Context,
  Deferred,
  Duration,
  Effect,
  Exit,
  Fiber,
  FiberId,
  FiberSet,
  Layer,
  type Runtime,
  type Schedule,
  Schema,
  type Scope
} from "effect"
import { DetailedError } from "./DetailedError.ts"

/**
 * A supervised fiber ended, so its node stopped. `detail` is a message for the operator; the log has the full cause.
 */
export class SupervisorError extends DetailedError<SupervisorError>()("SupervisorError", {
  fiber: Schema.String
}) {}

export interface SupervisorService {
  /** Fails when a supervised fiber ends. The program that runs the node must then stop it. */
  readonly failure: Effect.Effect<never, SupervisorError>
  /** Reports that a supervised fiber ended, and logs the cause as an error. */
  readonly ended: (fiber: string, cause: Cause.Cause<unknown>) => Effect.Effect<void>
  /** The running supervised fibers, exposed so that tests can interrupt one. */
  readonly living: Set<Fiber.RuntimeFiber<unknown, unknown>>
}

const detailOf = (fiber: string, cause: Cause.Cause<unknown>): string => {
  const why = Cause.squash(cause)
  const said = why instanceof Error ? "detail" in why ? String(why.detail) : why.message : String(why)
  return `Node stopped: ${fiber} failed: ${said}`
}

const make = (): SupervisorService => {
  const failure = Deferred.unsafeMake<never, SupervisorError>(FiberId.none)
  return {
    failure: Deferred.await(failure),
    living: new Set(),
    ended: (fiber, cause) =>
      Effect.zipRight(
        Effect.logError(`Node stopped: ${fiber} failed`, cause),
        Deferred.fail(failure, new SupervisorError({ fiber, detail: detailOf(fiber, cause) }))
      )
  }
}

/** The supervisor of a node's fibers. By default all layers in the process share one supervisor. */
export class Supervisor extends Context.Reference<Supervisor>()("hostless/Supervisor", { defaultValue: make }) {
  /** Provides a separate supervisor to the layers built on it. */
  static readonly layer: Layer.Layer<Supervisor> = Layer.sync(Supervisor, make)
}

/** Stops the node if the effect fails. Interruption does not count as failure. */
export const watched = <A, E, R>(name: string, effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.tapErrorCause(effect, (cause) =>
    Cause.isInterruptedOnly(cause)
      ? Effect.void
      : Effect.flatMap(Supervisor, (supervisor) => supervisor.ended(name, cause)))

const whole = new Error("it ended unexpectedly")

/** Starts a supervised fiber, which must keep running until the scope closes. */
export const supervised = Effect.fnUntraced(function*<E, R>(
  name: string,
  effect: Effect.Effect<unknown, E, R>
): Effect.fn.Return<void, never, R | Scope.Scope> {
  const supervisor = yield* Supervisor
  let isOver = false
  const fiber = yield* Effect.forkScoped(
    Effect.onExit(
      effect,
      (exit) => isOver ? Effect.void : supervisor.ended(name, Exit.isFailure(exit) ? exit.cause : Cause.die(whole))
    )
  )
  supervisor.living.add(fiber)
  // Finalizers run in reverse order, so this one runs before the fiber is interrupted.
  yield* Effect.addFinalizer(() =>
    Effect.sync(() => {
      isOver = true
      supervisor.living.delete(fiber)
    })
  )
})

/** Like `Effect.forever`, but does not yield between iterations. Use it only for effects that wait for something. */
export const repeatedly = <E, R>(effect: Effect.Effect<unknown, E, R>): Effect.Effect<never, E, R> => {
  const loop: Effect.Effect<never, E, R> = Effect.flatMap(effect, () => loop)
  return loop
}

/**
 * Repeats forever: sleep for `pauseMs`, then run the effect. Meant for frequent work, since an iteration costs a fifth
 * of the CPU time of `Schedule.spaced`.
 */
export const every = <E, R>(pauseMs: number, effect: Effect.Effect<unknown, E, R>): Effect.Effect<never, E, R> =>
  Effect.clockWith((clock) => repeatedly(Effect.zipRight(clock.sleep(Duration.millis(pauseMs)), effect)))

/** Starts a supervised fiber that runs the effect on a schedule, beginning after the schedule's first delay. */
export const periodic = <E, R>(
  name: string,
  schedule: Schedule.Schedule<unknown>,
  effect: Effect.Effect<unknown, E, R>
) => supervised(name, Effect.schedule(effect, schedule))

/** Starts a background task. It may finish before its layer does, but if it fails the node stops. */
export const background = <E, R>(
  name: string,
  effect: Effect.Effect<unknown, E, R>
): Effect.Effect<void, never, R | Scope.Scope> => Effect.asVoid(Effect.forkScoped(watched(name, effect)))

/** Runs an effect in its own interruptible fiber, so that timeouts work even inside a finalizer. */
export const apart = <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<Exit.Exit<A, E>, never, R> =>
  Effect.interruptible(effect).pipe(Effect.forkDaemon, Effect.flatMap(Fiber.await))

/**
 * Returns a function that runs effects from plain callbacks. They are interrupted with the scope; a failure stops the
 * node.
 */
export const runner = <R = never>(name: string) =>
  Effect.map(
    FiberSet.makeRuntime<R>(),
    (run) => <A, E>(effect: Effect.Effect<A, E, R>, options?: Runtime.RunForkOptions) =>
      run(watched(name, effect), options)
  )
