/** Play over long, lossy paths, in virtual time. */
import { Effect } from "effect"
import { assert, describe, it } from "vitest"
import { Gather } from "../../../../src/entries/games.ts"
import { inTime, unbroken } from "../../node/mesh/checks.ts"
import { advance, lostOf } from "../../node/mesh/cluster.ts"
import { tallyOf } from "../../node/mesh/tally.ts"
import { errorsOf } from "./drawing.ts"
import { evenly, failoverMs, fiveHomes, hostOf, overInternet, unplug } from "./homes.ts"
import { play, type Scenario, scenarios } from "./scenarios.ts"

const quantile = (values: ReadonlyArray<number>, share: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length * share)]!

describe("a cluster on long paths", () => {
  for (const scenario of Object.keys(scenarios) as Array<Scenario>) it(scenario, () => assert.isNull(play(scenario, 0)))

  inTime(
    "keeps its host for two minutes, and loses nothing in three closes and three kills",
    () =>
      Effect.gen(function*() {
        const cluster = yield* overInternet(fiveHomes, {
          game: tallyOf({ tickRate: 10 }),
          settings: { preempt: false, isInternet: true }
        })
        const join = (n: number) => cluster.start(n, { bots: 1, settings: { guest: true } })
        yield* cluster.start(5, { bots: 1 })
        yield* advance(500)
        for (const n of [1, 2, 3, 4]) yield* join(n)
        yield* advance(10_000)
        const changes = () => cluster.live().map(({ standings }) => standings.length)
        const before = changes()
        yield* advance(120_000)
        assert.deepStrictEqual(changes(), before)
        for (let round = 0; round < 6; round++) {
          const { n, peerId } = hostOf(cluster)
          yield* failoverMs(cluster, round < 3 ? cluster.quit : unplug(cluster))
          yield* advance(2_000)
          yield* unbroken(cluster.live(), null)
          assert.deepStrictEqual(cluster.live().flatMap(lostOf), [])
          yield* advance(round < 3 ? 0 : 10_000)
          yield* cluster.lan.attach(peerId)
          yield* join(n)
          yield* advance(8_000)
        }
      })
  )

  /** The median failover time at a round trip of 60 ms, until every other node shows a view of the new epoch. */
  const medianMs = (election: "bully" | "raft", nodes: number, end: "quit" | "unplug") =>
    Effect.map(
      Effect.forEach([0, 1, 2, 3, 4], (round) =>
        Effect.scoped(Effect.gen(function*() {
          const cluster = yield* overInternet({ ...evenly(nodes, 58), jitterMs: 2 }, { election, game: Gather })
          for (let n = nodes; n > 0; n--) yield* cluster.start(n, { bots: 1, settings: { guest: n < nodes } })
          yield* advance(4_000 + 13 * round)
          return yield* failoverMs(cluster, end === "quit" ? cluster.quit : unplug(cluster))
        }))),
      (times) => Math.round(quantile(times, 0.5))
    )

  for (
    const [election, nodes, closedMs, killedMs] of [
      ["bully", 2, 180, 600],
      ["bully", 4, 180, 600],
      // Raft adds a pre-vote, a vote and two commits.
      ["raft", 4, 480, 900]
    ] as const
  ) {
    inTime(
      `replaces the host of ${nodes} by ${election} within ${closedMs} ms, or ${killedMs} ms if it is killed`,
      () =>
        Effect.gen(function*() {
          const [closed, killed] = [
            yield* medianMs(election, nodes, "quit"),
            yield* medianMs(election, nodes, "unplug")
          ]
          console.log(`${election}, ${nodes} nodes: closed ${closed} ms, killed ${killed} ms`)
          assert.isAtMost(closed, closedMs)
          assert.isAtMost(killed, killedMs)
        })
    )
  }

  inTime(
    "draws other players within 8 px at 100 ms and 2 % loss, with a delay that follows the jitter",
    () =>
      Effect.gen(function*() {
        const delaysMs: Array<number> = []
        for (const jitterMs of [10, 40]) {
          const paths = { ...evenly(2, 100 - jitterMs), jitterMs, loss: 0.02 }
          const drawn = yield* Effect.scoped(errorsOf(paths, "tcp", 20_000))
          const [error, delayMs] = [quantile(drawn.errors, 0.95), quantile(drawn.delaysMs, 0.5)]
          console.log(`jitter ${jitterMs} ms: p95 error ${error.toFixed(1)} px, delay ${Math.round(delayMs)} ms`)
          assert.isAtMost(error, 8)
          delaysMs.push(delayMs)
        }
        assert.isAbove(delaysMs[1]!, delaysMs[0]! + 10)
      })
  )
})
