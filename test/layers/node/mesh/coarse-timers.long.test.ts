/** By default, timers on Windows fire only at multiples of 15.625 ms. */
import { Context, Effect } from "effect"
import { assert, describe, it } from "vitest"
import { FailureDetector } from "../../../../src/services/network/FailureDetector.ts"
import { Gather } from "../../../../src/showcase/games/gather/Gather.ts"
import { AnyClock, type VirtualClock } from "../../../../src/tools/simulation/time/VirtualClock.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { advance, agreedHost, makeCluster, statusOf } from "./cluster.ts"

/** A machine's clock whose timers fire at the next multiple of `stepNanos`, shifted by `phaseNanos`, plus some jitter. */
class CoarseClock extends AnyClock {
  timersSet = 0

  constructor(
    private readonly truth: VirtualClock,
    private readonly stepNanos: number,
    private readonly phaseNanos: number
  ) {
    super()
  }

  get elapsedMs(): number {
    return this.truth.elapsedMs
  }

  unsafeCurrentTimeMillis(): number {
    return this.truth.unsafeCurrentTimeMillis()
  }

  unsafeCurrentTimeNanos(): bigint {
    return this.truth.unsafeCurrentTimeNanos()
  }

  protected after(nanos: number, fire: () => void): () => boolean {
    const { phaseNanos, stepNanos, truth } = this
    this.timersSet++
    const step = Math.ceil((truth.elapsedNanos + nanos - phaseNanos) / stepNanos)
    return truth.at(step * stepNanos + phaseNanos + step % 7 * stepNanos / 200, fire)
  }
}

const play = (election: "bully" | "raft", stepNanos: number, seconds: number) =>
  VirtualTime.runSync(Effect.gen(function*() {
    const cluster = yield* makeCluster({ election, game: Gather })
    const truth = yield* VirtualTime.clock
    const clocks = [1, 2, 3].map((n) => new CoarseClock(truth, stepNanos, n * 4e6))
    for (const n of [1, 2, 3]) yield* Effect.withClock(cluster.start(n), clocks[n - 1]!)
    yield* advance(5_000)
    const look = Effect.map(statusOf(cluster.node(1)), ({ clock, epoch }) => ({
      clock,
      epoch,
      timers: clocks.reduce((sum, { timersSet }) => sum + timersSet, 0)
    }))
    const before = yield* look
    let wellMin = Infinity
    for (let i = 0; i < seconds; i++) {
      yield* advance(1_000)
      for (const { context } of cluster.live()) {
        wellMin = Math.min(wellMin, (yield* Context.get(context, FailureDetector).well).length)
      }
    }
    const after = yield* look
    const statuses = yield* Effect.forEach(cluster.live(), statusOf)
    assert.isNotNull(yield* agreedHost(cluster.live()))
    return {
      ticks: after.clock - before.clock,
      timersPerSecond: (after.timers - before.timers) / seconds,
      hostChanges: after.epoch! - before.epoch!,
      tooSlow: statuses.flatMap(({ tooSlow }) => tooSlow),
      wellMin
    }
  }))

describe("nodes with 15.6 ms timers", () => {
  for (const election of ["bully", "raft"] as const) {
    it(`tick at 60 Hz, count as healthy and do not wake more often than usual (${election})`, () => {
      // With the 5 s of start-up, this is longer than a node takes to count as too slow.
      const { ticks, timersPerSecond, ...health } = play(election, 15_625_000, 7)
      assert.closeTo(ticks, 60 * 7, 2)
      assert.deepStrictEqual(health, { hostChanges: 0, tooSlow: [], wellMin: 3 })
      // A loop that waits without any timer never lets virtual time advance, which fails the run.
      assert.isAtMost(timersPerSecond, play(election, 1, 1).timersPerSecond)
    })
  }
})
