/**
 * Small packets pass, large ones vanish, as behind some VPNs and on broken radios: on the way from the host to one follower, and
 * to all of them, in turns. How long until whoever gets no events says so, until all others play, and until all do afterwards.
 */
import { Duration, Effect, Random } from "effect"
import type { Status } from "../../../protocol/Status.ts"
import * as Figures from "../../Figures.ts"
import * as Audit from "../Audit.ts"
import * as Lineage from "../Lineage.ts"
import * as NodeProcess from "../NodeProcess.ts"
import * as Faults from "./Faults.ts"
import * as Finding from "./Finding.ts"
import { hostOf, type LanCluster, others, untilOneHost } from "./LanCluster.ts"
import * as Undone from "./Undone.ts"

/** Ticks of a few players are small. What was lost meanwhile, TCP sends again in packets that are as large as they may be. */
const lostMs = 300
/** At least and at most so long the hole stays once all others play. */
const holeMs = [5_000, 25_000] as const

const toldMsMax = 3_000
const playsMsMax = 5_000
const healingMsMax = 3_000

/** Milliseconds until the first of these says that it is stalled, and until all of them play; null where nobody had to say it. */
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
      // For longer than it takes to find that nothing comes any more.
      return nowMs - stoodMs >= playsForMs ? true : null
    }),
    "play to go on where large packets vanish",
    { everyMs: lookEveryMs }
  )
  yield* playing
  return { toldMs, playsMs: stoodMs }
})

const playsForMs = 3_000
const lookEveryMs = 100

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
    healing.push((yield* untilOneHost(cluster, before.map((_, place) => place), "all to follow one host again")).ms)
    const after = yield* cluster.settle
    // Whoever reached nobody played alone, and is told what is gone of that.
    const losers = deaf.length === followers.length && !cluster.quorum ? [host] : []
    for (const place of others(cluster, losers)) {
      tally.broken.push(...Lineage.regressions(before[place]!, after[place]!))
    }
    Undone.count(tally, cluster, undone, after, losers)
    yield* Audit.living(tally, cluster)
    Figures.progress(round + 1, rounds, `small packets: without play p50 ${Figures.distribution(standstill).p50} ms`)
  }
  return Finding.make("small-packets", rounds, tally, {
    distributions: { toldMs: told, standstillMs: standstill, healingMs: healing },
    goals: ({ healingMs, standstillMs, toldMs }) => [
      Finding.goal("until it is told that no events come (ms)", toldMs!.max, toldMsMax),
      Finding.goal("without play, the longest (ms)", standstillMs!.max, playsMsMax),
      Finding.goal("healing, the longest (ms)", healingMs!.max, healingMsMax)
    ]
  })
})
