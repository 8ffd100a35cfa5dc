/**
 * A node is whole or it is gone: a dead one is replaced within a frame, a half-dead one by nobody. So whatever has to run as
 * long as a layer lives is an organ of its node: it is started here, with a name, and when it ends before its layer does,
 * for whatever reason, the node is to end too.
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
import { Told } from "./Told.ts"

/** An organ has ended, and its node with it. `detail` is for who runs the node; the log has the cause. */
export class OrganError extends Told<OrganError>()("OrganError", {
  organ: Schema.String
}) {}

export interface OrgansService {
  /** Fails when an organ has ended: whoever runs a node ends it then. */
  readonly failure: Effect.Effect<never, OrganError>
  /** Tells that an organ has ended. That is logged as an error, with its cause. */
  readonly ended: (organ: string, cause: Cause.Cause<unknown>) => Effect.Effect<void>
  /** Those that live: for who wants to see what becomes of a node that loses one. */
  readonly living: Set<Fiber.RuntimeFiber<unknown, unknown>>
}

const detailOf = (organ: string, cause: Cause.Cause<unknown>): string => {
  const why = Cause.squash(cause)
  const said = why instanceof Error ? "detail" in why ? String(why.detail) : why.message : String(why)
  return `${organ} has ended, so this node has: ${said}`
}

const make = (): OrgansService => {
  const failure = Deferred.unsafeMake<never, OrganError>(FiberId.none)
  return {
    failure: Deferred.await(failure),
    living: new Set(),
    ended: (organ, cause) =>
      Effect.zipRight(
        Effect.logError(`${organ} has ended, and so has this node`, cause),
        Deferred.fail(failure, new OrganError({ organ, detail: detailOf(organ, cause) }))
      )
  }
}

/** The organs of one node. By default those of all layers of this process that have none of their own. */
export class Organs extends Context.Reference<Organs>()("hostless/Organs", { defaultValue: make }) {
  /** Organs of its own for what is built upon it. */
  static readonly layer: Layer.Layer<Organs> = Layer.sync(Organs, make)
}

/** An effect whose failure is that of an organ; its interruption is none. */
export const watched = <A, E, R>(name: string, effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.tapErrorCause(effect, (cause) =>
    Cause.isInterruptedOnly(cause)
      ? Effect.void
      : Effect.flatMap(Organs, (organs) => organs.ended(name, cause)))

const whole = new Error("it had nothing more to do")

/** Starts an organ: an effect that goes on until the scope closes. */
export const organ = Effect.fnUntraced(function*<E, R>(
  name: string,
  effect: Effect.Effect<unknown, E, R>
): Effect.fn.Return<void, never, R | Scope.Scope> {
  const organs = yield* Organs
  let isOver = false
  const fiber = yield* Effect.forkScoped(
    Effect.onExit(
      effect,
      (exit) => isOver ? Effect.void : organs.ended(name, Exit.isFailure(exit) ? exit.cause : Cause.die(whole))
    )
  )
  organs.living.add(fiber)
  // Before the fiber is interrupted.
  yield* Effect.addFinalizer(() =>
    Effect.sync(() => {
      isOver = true
      organs.living.delete(fiber)
    })
  )
})

/** As `Effect.forever`, for an effect that waits for something each time: no other fiber has to be let in between. */
export const repeatedly = <E, R>(effect: Effect.Effect<unknown, E, R>): Effect.Effect<never, E, R> => {
  const loop: Effect.Effect<never, E, R> = Effect.flatMap(effect, () => loop)
  return loop
}

/**
 * A pause of so many milliseconds, then the effect, for ever. For what is done many times a second: a turn takes a fifth of the
 * processor time that a turn of `Schedule.spaced` takes.
 */
export const every = <E, R>(pauseMs: number, effect: Effect.Effect<unknown, E, R>): Effect.Effect<never, E, R> =>
  Effect.clockWith((clock) => repeatedly(Effect.zipRight(clock.sleep(Duration.millis(pauseMs)), effect)))

/** Starts an organ that does the same again and again, the first time after the schedule's first pause. */
export const periodic = <E, R>(
  name: string,
  schedule: Schedule.Schedule<unknown>,
  effect: Effect.Effect<unknown, E, R>
) => organ(name, Effect.schedule(effect, schedule))

/** Starts what may come to its end before its layer does, but not fail. */
export const errand = <E, R>(
  name: string,
  effect: Effect.Effect<unknown, E, R>
): Effect.Effect<void, never, R | Scope.Scope> => Effect.asVoid(Effect.forkScoped(watched(name, effect)))

/** Runs what is to be interruptible, by its own time-out for one, where nothing is: in a finalizer. */
export const apart = <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<Exit.Exit<A, E>, never, R> =>
  Effect.interruptible(effect).pipe(Effect.forkDaemon, Effect.flatMap(Fiber.await))

/** For plain callbacks: runs effects that end with the scope. One that fails is an organ that has ended. */
export const runner = <R = never>(name: string) =>
  Effect.map(
    FiberSet.makeRuntime<R>(),
    (run) => <A, E>(effect: Effect.Effect<A, E, R>, options?: Runtime.RunForkOptions) =>
      run(watched(name, effect), options)
  )
