/** Supervised fibers must run as long as their layer, and an early exit is reported with its cause. */
import { assert, describe, it } from "@effect/vitest"
import { Deferred, Effect, Exit, Fiber, Layer, Logger, Scope } from "effect"
import { runner, supervised, Supervisor, watched } from "../../src/services/node/Supervisor.ts"

const quiet = Logger.remove(Logger.defaultLogger)

/** The report for a supervised fiber whose scope is still open. */
const told = (start: Effect.Effect<void, never, Scope.Scope>) =>
  Effect.scoped(Effect.gen(function*() {
    yield* start
    const supervisor = yield* Supervisor
    return yield* Effect.flip(supervisor.failure)
  })).pipe(
    Effect.timeoutFail({ duration: 200, onTimeout: () => new Error("nothing was told") }),
    Effect.provide(Layer.merge(Supervisor.layer, quiet))
  )

describe("a supervised fiber", () => {
  for (
    const [how, effect, says] of [
      ["fails", Effect.fail({ reason: "odd" }), /odd|object/],
      ["dies", Effect.die(new Error("a disk is full")), /a disk is full/],
      ["is done", Effect.void, /ended unexpectedly/],
      ["is interrupted", Effect.interrupt, /./]
    ] as const
  ) {
    it.live(`that ${how} is reported by name`, () =>
      Effect.gen(function*() {
        const { detail, fiber: name } = yield* told(supervised("the heart", effect))
        assert.strictEqual(name, "the heart")
        assert.match(detail, /^Node stopped: the heart failed: /)
        assert.match(detail, says)
      }))
  }

  it.live("that ends with its scope is not reported", () =>
    Effect.gen(function*() {
      const supervisor = yield* Supervisor
      const scope = yield* Scope.make()
      yield* Scope.extend(supervised("the heart", Effect.never), scope)
      const failure = yield* Effect.fork(supervisor.failure)
      yield* Effect.sleep(1)
      yield* Scope.close(scope, Exit.void)
      yield* Effect.sleep(1)
      assert.isNull(failure.unsafePoll())
      yield* Fiber.interrupt(failure)
    }).pipe(Effect.provide(Layer.merge(Supervisor.layer, quiet))))

  it.live("is supervised per node", () =>
    Effect.gen(function*() {
      const [one, two] = yield* Effect.all([
        Effect.provide(Supervisor, Layer.fresh(Supervisor.layer)),
        Effect.provide(Supervisor, Layer.fresh(Supervisor.layer))
      ])
      assert.notStrictEqual(one, two)
    }))
})

describe("a callback's effect", () => {
  it.live("is reported if it fails, but not if it completes or is interrupted", () =>
    Effect.gen(function*() {
      const { detail } = yield* told(Effect.gen(function*() {
        const run = yield* runner("the hand")
        run(Effect.void)
        run(Effect.interrupt)
        run(Effect.delay(Effect.die(new Error("it slipped")), 5))
      }))
      assert.match(detail, /the hand .*it slipped/)
    }))

  it.live("keeps its original failure", () =>
    Effect.gen(function*() {
      const failed = yield* Effect.flip(watched("the hand", Effect.fail("as ever")))
      assert.strictEqual(failed, "as ever")
      const never = yield* Deferred.make<void>()
      const fiber = yield* Effect.fork(watched("the hand", Deferred.await(never)))
      yield* Fiber.interrupt(fiber)
    }).pipe(Effect.provide(Layer.merge(Supervisor.layer, quiet))))
})
