/** Play over long, lossy paths, in virtual time. */
import { Effect } from "effect"
import { assert, describe, it } from "vitest"
import { inTime, unbroken } from "../cluster/checks.ts"
import { advance, lostOf } from "../cluster/cluster.ts"
import { tallyOf } from "../cluster/tally.ts"
import { errorsOf } from "./drawing.ts"
import { evenly, failoverMs, fiveHomes, hostOf, overInternet, unplug } from "./homes.ts"
import { play, type Scenario, scenarios } from "./scenarios.ts"

const quantile = (values: ReadonlyArray<number>, share: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length * share)]!

describe("a cluster on long paths", () => {
  for (const scenario of Object.keys(scenarios) as Array<Scenario>) it(scenario, () => assert.isNull(play(scenario, 0)))

  inTime("keeps its host for 15 minutes, and loses nothing in ten closes and ten kills", () =>
    Effect.gen(function*() {
      const cluster = yield* overInternet(fiveHomes, { game: tallyOf({ tickRate: 10 }), settings: { preempt: false } })
      const join = (n: number) => cluster.start(n, { bots: 1, settings: { guest: true } })
      yield* cluster.start(5, { bots: 1 })
      yield* advance(500)
      for (const n of [1, 2, 3, 4]) yield* join(n)
      yield* advance(10_000)
      const changes = () => cluster.live().map(({ standings }) => standings.length)
      const before = changes()
      yield* advance(15 * 60_000)
      assert.deepStrictEqual(changes(), before)
      for (let round = 0; round < 20; round++) {
        const { n, peerId } = hostOf(cluster)
        yield* failoverMs(cluster, round < 10 ? cluster.end : unplug(cluster))
        yield* advance(2_000)
        yield* unbroken(cluster.live(), null)
        assert.deepStrictEqual(cluster.live().flatMap(lostOf), [])
        yield* advance(round < 10 ? 0 : 10_000)
        yield* cluster.lan.attach(peerId)
        yield* join(n)
        yield* advance(8_000)
      }
    }))

  for (const [how, withinMs] of [["closed", 180], ["killed", 600]] as const) {
    inTime(`replaces a ${how} host within ${withinMs} ms at a round trip of 60 ms`, () =>
      Effect.gen(function*() {
        const cluster = yield* overInternet({ ...evenly(7, 58), jitterMs: 2 })
        yield* cluster.start(7)
        yield* advance(500)
        for (const n of [1, 2, 3, 4, 5, 6]) yield* cluster.start(n)
        const times: Array<number> = []
        for (let round = 0; round < 5; round++) {
          yield* advance(3_013)
          times.push(yield* failoverMs(cluster, how === "closed" ? cluster.end : unplug(cluster)))
        }
        assert.isAtMost(quantile(times, 0.5), withinMs)
      }))
  }

  inTime("draws other players within 8 px at 100 ms and 2 % loss", () =>
    Effect.gen(function*() {
      const { errors } = yield* errorsOf({ ...evenly(2, 90), jitterMs: 10, loss: 0.02 }, "tcp", 20_000)
      assert.isAtMost(quantile(errors, 0.95), 8)
    }))
})
