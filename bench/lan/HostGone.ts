/**
 * The host is killed, suspended or unplugged. Measures how long the game pauses for the others, and how long a
 * suspended or unplugged host takes to rejoin.
 */
import { Duration, Effect, Random } from "effect"
import * as Figures from "../../src/programs/cli/Figures.ts"
import * as Audit from "../../src/programs/measure/bench/Audit.ts"
import * as Lineage from "../../src/programs/measure/bench/Lineage.ts"
import * as NodeProcess from "../../src/programs/measure/bench/NodeProcess.ts"
import * as Finding from "./Finding.ts"
import { hostOf, type LanCluster, others, untilOneHost } from "./LanCluster.ts"
import * as Undone from "./Undone.ts"

export type Way = "kill" | "silent" | "power"

/** Longer than a failover takes. The nodes are not queried during it, because answering would delay it. */
const quietMs = 700
/** The range of time for which the host stays away after that. */
const goneMs = [200, 4_000] as const

/** The goals for the failover time, in milliseconds. */
const goals = { kill: { p50: 20, p99: 60 }, silent: { p50: 350, p99: 700 }, power: { p50: 350, p99: 700 } } as const

const take = (cluster: LanCluster, way: Way, place: number) => {
  const { child } = cluster.nodes()[place]!
  return way === "power"
    ? cluster.network.unplug(place)
    : Effect.sync(() => void child.kill(way === "kill" ? "SIGKILL" : "SIGSTOP"))
}

/**
 * Restores the host and returns the milliseconds until all play together. A killed host is replaced, and not measured.
 */
const giveBack = Effect.fnUntraced(function*(cluster: LanCluster, way: Way, place: number, tally: Audit.Tally) {
  const victim = cluster.nodes()[place]!
  if (way === "kill") {
    yield* NodeProcess.ended(victim, "the old host to exit")
    const status = yield* cluster.lookAt(others(cluster, [place])[0]!)
    if (status !== null) Audit.gone(tally, `node ${place + 1}, killed`, victim.botLog, status)
    yield* cluster.replace(victim)
    return null
  }
  if (way === "silent") victim.child.kill("SIGCONT")
  else yield* cluster.network.plug(place)
  return (yield* untilOneHost(cluster, cluster.nodes().map((_, i) => i), "all nodes to follow one host again")).ms
})

export const run = Effect.fnUntraced(function*(cluster: LanCluster, way: Way, rounds: number) {
  const tally = Audit.tally()
  const failoverTimes: Array<number> = []
  const healing: Array<number> = []
  for (let round = 0; round < rounds; round++) {
    const before = yield* cluster.settle
    const undone = Undone.mark(cluster, before)
    const host = hostOf(before)
    yield* Effect.sleep(Duration.millis(yield* Random.nextIntBetween(0, 100)))
    yield* take(cluster, way, host)
    yield* Effect.sleep(Duration.millis(quietMs))
    const left = others(cluster, [host])
    const after = yield* untilOneHost(cluster, left, "another host", before[host]!.epoch ?? 0)
    for (const [i, status] of after.statuses.entries()) {
      const reign = status.reigns.find((one) => one.epoch > before[host]!.epoch!)!
      if (reign.interregnumMs !== null) failoverTimes.push(reign.interregnumMs)
      tally.broken.push(...Lineage.regressions(before[left[i]!]!, status))
    }
    if (way !== "kill") yield* Effect.sleep(Duration.millis(yield* Random.nextIntBetween(...goneMs)))
    const healedMs = yield* giveBack(cluster, way, host, tally)
    if (healedMs !== null) healing.push(healedMs)
    const settled = yield* cluster.settle
    yield* Audit.living(tally, cluster)
    Undone.count(tally, cluster, undone, settled, [host])
    Figures.progress(round + 1, rounds, `${way}: failover time p50 ${Figures.distribution(failoverTimes).p50} ms`)
  }
  return Finding.make(way, rounds, tally, {
    distributions: { interregnumMs: failoverTimes, ...(way === "kill" ? {} : { healingMs: healing }) },
    goals: ({ interregnumMs }) => [
      Finding.goal("failover time p50 (ms)", interregnumMs!.p50, goals[way].p50),
      Finding.goal("failover time p99 (ms)", interregnumMs!.p99, goals[way].p99)
    ]
  })
})
