/**
 * Virtual time for code that uses promises as well as fibers. `VirtualTime` is synchronous, so it cannot run a page. Here
 * the promises settle between the steps. No real timer or socket gets a turn, so a seed always gives the same run.
 */
import { Cause, Effect, Logger, LogLevel, Random, Scope } from "effect"
import assert from "node:assert"
import type { Clock } from "../../../../src/browser/webrtc/Clock.ts"
import { Substitutes } from "../../../../src/tools/simulation/Substitutes.ts"
import { Chance } from "../../../../src/tools/simulation/time/Chance.ts"
import * as FiberCleanup from "../../../../src/tools/simulation/time/FiberCleanup.ts"
import { AnyClock, VirtualClock } from "../../../../src/tools/simulation/time/VirtualClock.ts"
import * as VirtualCrypto from "../../../../src/tools/simulation/time/VirtualCrypto.ts"
import * as VirtualGlobals from "../../../../src/tools/simulation/time/VirtualGlobals.ts"
import { VirtualProcess, VirtualScheduler } from "../../../../src/tools/simulation/time/VirtualScheduler.ts"

/** A tick that is queued from a promise runs when no promise is left to settle. */
const settled = () => new Promise<void>((resolve) => process.nextTick(resolve))

export class World {
  /** How far the wall clocks of the matrix's servers and runners are ahead, by name. */
  readonly aheadMs = new Map<string, number>()
  readonly time = new VirtualClock()
  readonly chance: Chance
  readonly scheduler: VirtualScheduler
  private readonly seeds: Chance

  constructor(seed: number, readonly trace?: (line: string) => void) {
    this.chance = new Chance(BigInt(seed))
    this.seeds = this.chance.stream("Random")
    this.scheduler = new VirtualScheduler(this.chance.stream("scheduler"), "seeded")
  }

  get nowMs() {
    return this.time.elapsedMs
  }

  log(line: string) {
    this.trace?.(`${(this.nowMs / 1000).toFixed(3).padStart(8)} ${line}`)
  }

  after(ms: number, run: () => void) {
    return this.time.at(this.time.elapsedNanos + ms * 1e6, run)
  }

  sleep(ms: number) {
    return new Promise<void>((resolve) => this.after(ms, resolve))
  }

  /** Waits for the condition, and returns whether it came true in time. */
  async until(isTrue: () => boolean, withinMs: number) {
    for (const endMs = this.nowMs + withinMs; !isTrue() && this.nowMs < endMs;) await this.sleep(50)
    return isTrue()
  }

  fork<A>(effect: Effect.Effect<A>, name = "", thread?: Thread) {
    const logger = Logger.map(Logger.logfmtLogger, (line) => this.log(`${name}: ${line.replace(/^.*?message=/, "")}`))
    return Effect.runFork(
      effect.pipe(
        Effect.provide(Logger.replace(Logger.defaultLogger, logger)),
        Logger.withMinimumLogLevel(this.trace === undefined ? LogLevel.None : LogLevel.Info),
        Effect.withClock(thread ?? this.time),
        Effect.withRandom(Random.make(this.seeds.randomSeed()))
      ),
      { scheduler: thread?.process ?? this.scheduler }
    )
  }

  async run<A>(story: () => Promise<A>): Promise<A> {
    const { chance, scheduler, time } = this
    const [substitutes, releaseFibers] = [new Substitutes(), FiberCleanup.prepare()]
    const [random, crypto] = [chance.stream("Math.random"), chance.stream("crypto")]
    const entropy = () => crypto.uint32()
    await settled()
    VirtualGlobals.install(substitutes, {
      beganMs: time.unsafeCurrentTimeMillis(),
      nowMs: () => time.unsafeCurrentTimeMillis(),
      elapsedMs: () => time.elapsedMs,
      monotonicNanos: () => time.unsafeCurrentTimeNanos(),
      random: () => random.float(),
      entropy
    })
    VirtualCrypto.install(substitutes, entropy, {
      unwatched: (use) => use(),
      refuse: (what) => {
        throw new Error(what)
      }
    })
    // `Effect.never` keeps the process alive with an interval that does nothing.
    substitutes.put(globalThis, "setInterval", () => undefined)
    substitutes.put(globalThis, "setTimeout", () => assert.fail("The code under test has started a real timer."))
    try {
      const result = story()
      let isOver = false
      void result.catch(() => {}).then(() => isOver = true)
      do {
        for (let count = -1; count !== scheduler.count;) {
          await settled()
          count = scheduler.count
          scheduler.drain(time.elapsedNanos)
        }
        if (isOver) return await result
      } while (time.jump(Infinity))
      throw new Error("The story waits for something that cannot happen.")
    } finally {
      substitutes.restore()
      releaseFibers()
    }
  }
}

/** Runs the effect in the world, with a scope that stays open. */
export const promise = <A, E>(world: World, effect: Effect.Effect<A, E, Scope.Scope>, thread?: Thread) =>
  new Promise<A>((resolve, reject) => {
    const kept = Effect.flatMap(Scope.make(), (scope) => Scope.extend(effect, scope))
    world.fork(
      Effect.matchCause(kept, { onSuccess: resolve, onFailure: (cause) => reject(Cause.squash(cause)) }),
      "",
      thread
    )
  })

/** A page or a Worker, with its clock. It can be frozen and ended. */
export class Thread extends AnyClock {
  readonly process: VirtualProcess
  /** How far the wall clock is ahead of the true time. */
  aheadMs = (): number => 0
  private sleptMs = 0
  private asleepAtMs: number | null = null

  constructor(private readonly world: World) {
    super()
    this.process = new VirtualProcess(world.scheduler)
  }

  get elapsedMs() {
    return (this.asleepAtMs ?? this.world.nowMs) - this.sleptMs
  }

  unsafeCurrentTimeMillis() {
    return this.world.time.unsafeCurrentTimeMillis() + this.aheadMs()
  }

  unsafeCurrentTimeNanos() {
    return BigInt(Math.round(this.elapsedMs * 1e6))
  }

  protected after(nanos: number, fire: () => void) {
    const dueMs = this.elapsedMs + nanos / 1e6
    let isCancelled = false
    const look = () => {
      if (isCancelled) return
      if (this.elapsedMs >= dueMs - 1e-5) fire()
      else cancel = this.world.after(dueMs - this.elapsedMs, () => this.post(look))
    }
    let cancel = this.world.after(nanos / 1e6, () => this.post(look))
    return () => {
      isCancelled = true
      return cancel()
    }
  }

  readonly clock: Clock = {
    nowMs: () => this.elapsedMs,
    dateMs: () => this.unsafeCurrentTimeMillis(),
    after: (ms, run) => this.after(Math.max(0, ms) * 1e6, run),
    random: () => Math.random()
  }

  post(task: () => void) {
    this.process.scheduleTask(task, 0)
  }

  /** A sleeping device also stops its monotonic clock. */
  freeze(isAsleep: boolean) {
    this.process.pause()
    if (isAsleep) this.asleepAtMs = this.world.nowMs
  }

  thaw() {
    this.sleptMs += this.world.nowMs - (this.asleepAtMs ?? this.world.nowMs)
    this.asleepAtMs = null
    this.process.resume()
  }
}
