/**
 * An MTU black hole, as behind some VPNs: large packets from the host are dropped, alternately to one follower and to
 * all. Measures the time until a follower reports the stall, until the followers play again, and until all do after
 * healing.
 */
import { Duration, Effect, Random } from "effect"
import * as Figures from "../../src/programs/cli/Figures.ts"
import * as Audit from "../../src/programs/measure/bench/Audit.ts"
import * as Faults from "../../src/programs/measure/bench/lan/Faults.ts"
import * as Lineage from "../../src/programs/measure/bench/Lineage.ts"
import * as NodeProcess from "../../src/programs/measure/bench/NodeProcess.ts"
import type { Status } from "../../src/protocol/Status.ts"
import * as Finding from "./Finding.ts"
import { hostOf, type LanCluster, others, untilOneHost } from "./LanCluster.ts"
import * as Undone from "./Undone.ts"

/**
 * Ticks with few players are small, so everything is dropped for this long first. TCP then retransmits full-size
 * packets.
 */
const lostMs = 300
/** The range of time for which the black hole stays after the followers play again. */
const holeMs = [5_000, 25_000] as const

const reportedMsMax = 3_000
const playsMsMax = 5_000
const healingMsMax = 3_000

/** Milliseconds until the first of these nodes reports a stall (null if none does), and until all of them play. */
const untilTheyPlay = Effect.fnUntraced(function*(cluster: LanCluster, places: ReadonlyArray<number>) {
  const began = performance.now()
  let toldMs: number | null = null
  let stoodMs = 0
  let before: ReadonlyArray<Status | null> = []
  const playing = NodeProcess.until(
    Effect.map(Effect.forEach(places, cluster.lookAt, { concurrency: "unbounded" }), (all) => {
      const nowMs = performance.now() - began
      if (all.some((status) => status?.role === "stalled")) toldMs ??= nowMs
      const plays = all.every((status, i) => status !== null && before[i] != null && status.clock > before[i].clock)
      before = all
      if (!plays) stoodMs = nowMs
      // They must keep playing for longer than it takes to detect a stall.
      return nowMs - stoodMs >= playsForMs ? true : null
    }),
    "the game to resume while large packets are dropped",
    { everyMs: checkEveryMs }
  )
  yield* playing
  return { toldMs, playsMs: stoodMs }
})

const playsForMs = 3_000
const checkEveryMs = 100

export const run = Effect.fnUntraced(function*(cluster: LanCluster, rounds: number) {
  const tally = Audit.tally()
  const told: Array<number> = []
  const standstill: Array<number> = []
  const healing: Array<number> = []
  for (let round = 0; round < rounds; round++) {
    const before = yield* cluster.settle
    const host = hostOf(before)
    const followers = others(cluster, [host])
    const deaf = round % 2 === 0 ? followers : [followers[yield* Random.nextIntBetween(0, followers.length)]!]
    const undone = Undone.mark(cluster, before)
    yield* cluster.network.apply(Faults.oneWay(deaf, [host]))
    yield* Effect.sleep(Duration.millis(lostMs))
    yield* cluster.network.apply(Faults.narrow(deaf, [host]))
    const { playsMs, toldMs } = yield* untilTheyPlay(cluster, followers)
    if (toldMs !== null) told.push(toldMs)
    standstill.push(playsMs)
    yield* Effect.sleep(Duration.millis(yield* Random.nextIntBetween(...holeMs)))
    yield* cluster.network.apply(Faults.none)
    healing.push(
      (yield* untilOneHost(cluster, before.map((_, place) => place), "all nodes to follow one host again")).ms
    )
    const after = yield* cluster.settle
    // A host that reached nobody played alone, and is notified of what it lost.
    const losers = deaf.length === followers.length && !cluster.quorum ? [host] : []
    for (const place of others(cluster, losers)) {
      tally.broken.push(...Lineage.regressions(before[place]!, after[place]!))
    }
    Undone.count(tally, cluster, undone, after, losers)
    yield* Audit.living(tally, cluster)
    Figures.progress(round + 1, rounds, `small packets: pause p50 ${Figures.distribution(standstill).p50} ms`)
  }
  return Finding.make("small-packets", rounds, tally, {
    distributions: { toldMs: told, standstillMs: standstill, healingMs: healing },
    goals: ({ healingMs, standstillMs, toldMs }) => [
      Finding.goal("time until the stall is reported (ms)", toldMs!.max, reportedMsMax),
      Finding.goal("longest pause (ms)", standstillMs!.max, playsMsMax),
      Finding.goal("longest healing time (ms)", healingMs!.max, healingMsMax)
    ]
  })
})
