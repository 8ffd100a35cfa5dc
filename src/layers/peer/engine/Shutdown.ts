/** Graceful shutdown: a host hands over its rooms before any of its services stop. */
import { Duration, Effect, Layer } from "effect"
import { GameServer } from "../../../services/GameServer.ts"
import { apart, Supervisor } from "../../../services/node/Supervisor.ts"

/**
 * The time allowed for the handover after a supervised fiber has failed, since the handover may depend on that fiber.
 */
const brokenRetireMs = 500
/** How long a host stays idle after handing over, to leave the CPU to a successor on the same machine. */
const quietMs = 100

/** Hands over hosting, if the node still can. Safe to run in an uninterruptible region such as a finalizer. */
export const handOver = Effect.gen(function*() {
  const { retire } = yield* GameServer
  const { failure } = yield* Supervisor
  const broken = Effect.ignore(failure).pipe(Effect.zipRight(Effect.sleep(brokenRetireMs)))
  yield* apart(Effect.raceFirst(Effect.disconnect(retire), broken))
})

/** Hands over before the layers below it are released. Does nothing if the node has already handed over. */
export const layer = Layer.scopedDiscard(Effect.gen(function*() {
  const runtime = yield* Effect.runtime<GameServer>()
  const { followers } = yield* GameServer
  yield* Effect.addFinalizer(() =>
    Effect.gen(function*() {
      const hosted = (yield* followers).length > 0
      yield* Effect.provide(handOver, runtime)
      if (hosted) yield* Effect.sleep(Duration.millis(quietMs))
    })
  )
}))
