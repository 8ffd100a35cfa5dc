/** Virtual time is fast, ordered, deterministic and isolated from the real world. */
import { Cause, Clock, Deferred, Effect, Exit, Fiber, Queue, Random, Ref, Schedule } from "effect"
import crypto from "node:crypto"
import { assert, describe, it } from "vitest"
import { supervised, Supervisor } from "../../../src/services/node/Supervisor.ts"
import { Chance } from "../../../src/tools/simulation/time/Chance.ts"
import { LeakError } from "../../../src/tools/simulation/time/Leaks.ts"
import { MachineClock } from "../../../src/tools/simulation/time/VirtualClock.ts"
import { RestlessError, VirtualScheduler } from "../../../src/tools/simulation/time/VirtualScheduler.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { rarely } from "../../setup/slow.ts"

const [signer, text] = [crypto.generateKeyPairSync("ed25519"), Buffer.from("text")]
const signed = crypto.sign(null, text, signer.privateKey)

/** The order in which ten ready fibers ran. */
const race = Effect.gen(function*() {
  const order: Array<number> = []
  yield* Effect.forEach(
    Array.from({ length: 10 }, (_, i) => i),
    (i) => Effect.zipRight(Effect.sleep("1 second"), Effect.sync(() => void order.push(i))),
    { concurrency: "unbounded", discard: true }
  )
  return order
})

describe("virtual time", () => {
  it("jumps ahead only when no task is ready", () => {
    const began = performance.now()
    const elapsed = VirtualTime.runSync(
      Effect.gen(function*() {
        const before = yield* Clock.currentTimeMillis
        const ticks = yield* Ref.make(0)
        const fiber = yield* Effect.fork(Effect.repeat(Ref.update(ticks, (n) => n + 1), Schedule.fixed("1 second")))
        yield* Effect.sleep("1 hour")
        yield* Fiber.interrupt(fiber)
        // A timer due exactly at the end may fire before or after it.
        assert.approximately(yield* Ref.get(ticks), 3_600, 1)
        return (yield* Clock.currentTimeMillis) - before
      }),
      { timeLimit: "2 hours" }
    )
    assert.strictEqual(elapsed, 3_600_000)
    assert.isBelow(performance.now() - began, 20_000)
  })

  it("runs timeouts, races, queues and deferreds like real time", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      assert.strictEqual((yield* Effect.timeoutOption(Effect.never, "5 minutes"))._tag, "None")
      const queue = yield* Queue.bounded<number>(2)
      const producer = yield* Effect.fork(Effect.forEach([1, 2, 3, 4], (n) => queue.offer(n)))
      yield* Effect.sleep("1 second")
      for (const n of [1, 2, 3, 4]) assert.strictEqual(yield* queue.take, n)
      yield* Fiber.join(producer)
      const done = yield* Deferred.make<string>()
      yield* Effect.fork(Effect.delay(Deferred.succeed(done, "late"), "1 day").pipe(Effect.timeoutOption("1 minute")))
      const first = Effect.raceFirst(Deferred.await(done), Effect.as(Effect.sleep("2 minutes"), "sooner"))
      assert.strictEqual(yield* first, "sooner")
    })))

  it("gives the same run for the same seed, and different runs for different seeds", () => {
    const runs = [1, 1, 2, 3].map((seed) => VirtualTime.runSync(race, { seed }).join(" "))
    assert.strictEqual(runs[0], runs[1])
    assert.isAbove(new Set(runs).size, 2)
    assert.strictEqual(VirtualTime.runSync(race, { order: "fifo" }).join(" "), "0 1 2 3 4 5 6 7 8 9")
  })

  it("seeds every source of randomness", () => {
    const chance = Effect.gen(function*() {
      return [yield* Random.next, yield* Random.nextInt, Math.random(), Date.now(), performance.now()]
    })
    assert.deepStrictEqual(VirtualTime.runSync(chance, { seed: 5 }), VirtualTime.runSync(chance, { seed: 5 }))
    assert.notDeepEqual(VirtualTime.runSync(chance, { seed: 5 }), VirtualTime.runSync(chance, { seed: 6n }))
    assert.isAbove(Date.now(), 1_600_000_000_000, "the real clock is back")
  })

  it("returns failures and defects as an exit, and interrupts the remaining fibers", () => {
    let interrupted = false
    const exit = VirtualTime.runExit(Effect.gen(function*() {
      yield* Effect.forkScoped(Effect.onInterrupt(Effect.never, () => Effect.sync(() => (interrupted = true))))
      yield* Effect.sleep(1)
      return yield* Effect.fail("no")
    }))
    assert.isTrue(Exit.isFailure(exit) && Cause.squash(exit.cause) === "no")
    assert.isTrue(interrupted)
    assert.throws(() => VirtualTime.runSync(Effect.die(new Error("oh"))), "oh")
  })
})

describe("a run detects", () => {
  it("a deadlock, and an exceeded time limit", () => {
    assert.throws(() => VirtualTime.runSync(Effect.never), VirtualTime.StuckError)
    assert.throws(
      () => VirtualTime.runSync(Effect.forever(Effect.sleep("1 minute"))),
      VirtualTime.StuckError,
      "did not finish within 3600000 ms"
    )
  })

  it("a livelock", () => {
    assert.throws(() => VirtualTime.runSync(Effect.forever(Effect.yieldNow())), RestlessError)
  })

  it("a livelock whose tasks are spread over several turns at one instant", () => {
    const scheduler = new VirtualScheduler(new Chance(1n), "fifo")
    const runAt = (nowNanos: number): void => {
      scheduler.scheduleTask(() => {}, 0)
      scheduler.drain(nowNanos)
      // As if very many more tasks had run.
      scheduler.count += 1e9
    }
    runAt(0)
    runAt(1)
    assert.throws(() => runAt(1), RestlessError)
  })

  rarely(() => {
    it("a livelock in which the scheduler becomes idle, but time does not advance", () => {
      assert.throws(() => VirtualTime.runSync(Effect.forever(Effect.sleep(1e-10))), RestlessError)
    })
  })

  const leaks: ReadonlyArray<readonly [string, Effect.Effect<unknown, unknown>]> = [
    ["setTimeout", Effect.sync(() => setTimeout(() => {}, 0))],
    ["setImmediate", Effect.async<void>((resume) => void setImmediate(() => resume(Effect.void)))],
    ["a promise", Effect.promise(() => Promise.resolve(1))],
    ["an async function", Effect.tryPromise(async () => 1)],
    ["key derivation with a callback", Effect.sync(() => crypto.pbkdf2("secret", "salt", 1, 8, "sha256", () => {}))],
    ["verification with a callback", Effect.sync(() => crypto.verify(null, text, signer.publicKey, signed, () => {}))],
    ["queueMicrotask", Effect.sync(() => queueMicrotask(() => {}))]
  ]
  for (const [name, leak] of leaks) {
    it(`${name} as a leak`, () => {
      assert.throws(() => VirtualTime.runSync(Effect.zipRight(leak, Effect.sleep("1 second"))), LeakError)
    })
  }

  it("a nested run", () => {
    assert.throws(() => VirtualTime.runSync(Effect.sync(() => VirtualTime.runSync(Effect.void))), LeakError)
  })
})

describe("synchronous cryptography is no leak", () => {
  const pair = crypto.generateKeyPairSync("x25519")
  it.each(Object.entries({
    diffieHellman: () => crypto.diffieHellman(pair),
    hkdfSync: () => crypto.hkdfSync("sha256", "secret", "salt", "", 8),
    pbkdf2Sync: () => crypto.pbkdf2Sync("secret", "salt", 1, 8, "sha256"),
    scryptSync: () => crypto.scryptSync("secret", "salt", 8, { cost: 2 }),
    verify: () => crypto.verify(null, text, signer.publicKey, signed)
  }))("%s", (_name, compute) => assert.deepEqual(VirtualTime.runSync(Effect.sync<unknown>(compute)), compute()))
})

describe("a process in virtual time", () => {
  /** Ticks every millisecond in its own process. */
  const ticking = Effect.gen(function*() {
    const process = yield* VirtualTime.process
    const state = { ticks: 0, ended: false }
    const fiber = yield* Effect.ensuring(
      Effect.repeat(Effect.sync(() => state.ticks++), Schedule.spaced("1 millis")),
      Effect.sync(() => (state.ended = true))
    ).pipe(Effect.withScheduler(process), Effect.forkDaemon)
    yield* Effect.sleep("10 millis")
    return { process, state, fiber }
  })

  it("does nothing while it is paused, and then resumes", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const { process, state } = yield* ticking
      process.pause()
      const before = state.ticks
      yield* Effect.sleep("1 second")
      assert.strictEqual(state.ticks, before)
      process.resume()
      yield* Effect.sleep("10 millis")
      assert.isAbove(state.ticks, before + 5)
    })))

  it("runs nothing after a crash, not even finalizers", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const { fiber, process, state } = yield* ticking
      process.crash()
      const before = state.ticks
      fiber.unsafeInterruptAsFork(yield* Effect.fiberId)
      yield* Effect.sleep("1 second")
      assert.strictEqual(state.ticks, before)
      assert.isFalse(state.ended)
    })))

  it("can crash before any task", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const { process, state } = yield* ticking
      let crashed = false
      process.crashBefore(5, () => {
        crashed = true
        process.crash()
      })
      const before = state.ticks
      yield* Effect.sleep("1 second")
      assert.isTrue(crashed)
      assert.isAtMost(state.ticks, before + 5)
    })))
})

describe("a finished run", () => {
  it("leaves no root fibers in Effect's registry", () => {
    const before = Effect.runSync(Fiber.roots).length
    VirtualTime.runSync(Effect.gen(function*() {
      const process = yield* VirtualTime.process
      yield* Effect.forkDaemon(Effect.withScheduler(Effect.forever(Effect.sleep("1 second")), process))
      yield* Effect.sleep("10 seconds")
      process.crash()
    }))
    assert.throws(() => VirtualTime.runSync(Effect.never))
    assert.strictEqual(Effect.runSync(Fiber.roots).length, before)
  })

  it("leaves no supervised fibers in the process-wide registry", () => {
    assert.throws(() => VirtualTime.runSync(Effect.zipRight(supervised("a part", Effect.never), Effect.never)))
    assert.strictEqual(Effect.runSync(Supervisor).living.size, 0)
  })
})

describe("a machine's clock", () => {
  it("drifts together with its sleeps, and only its wall clock can be set", () =>
    VirtualTime.runSync(
      Effect.gen(function*() {
        const truth = yield* VirtualTime.clock
        const fast = new MachineClock(truth, 1_000)
        const [wall, monotonic] = [fast.unsafeCurrentTimeMillis(), fast.unsafeCurrentTimeNanos()]
        yield* Effect.withClock(Effect.sleep("1000 seconds"), fast)
        assert.approximately(truth.elapsedMs, 999_001, 1)
        assert.approximately(fast.unsafeCurrentTimeMillis() - wall, 1_000_000, 1)
        fast.step(-60_000)
        assert.approximately(fast.unsafeCurrentTimeMillis() - wall, 940_000, 1)
        assert.approximately(Number(fast.unsafeCurrentTimeNanos() - monotonic) / 1e6, 1_000_000, 1)
      })
    ))
})
