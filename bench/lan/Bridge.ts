/**
 * Two sides of a partition are connected only through one node. Measures how long it takes until everyone plays again
 * through it. Each rank in the order of ids is the bridge in turn, and the sides are random.
 */
import { Duration, Effect, Random } from "effect"
import * as Figures from "../../src/programs/cli/Figures.ts"
import * as Audit from "../../src/programs/measure/bench/Audit.ts"
import * as Faults from "../../src/programs/measure/bench/lan/Faults.ts"
import * as Lineage from "../../src/programs/measure/bench/Lineage.ts"
import * as NodeProcess from "../../src/programs/measure/bench/NodeProcess.ts"
import type { Status } from "../../src/protocol/Status.ts"
import * as Finding from "./Finding.ts"
import { type LanCluster, untilOneHost } from "./LanCluster.ts"
import * as Undone from "./Undone.ts"

/** The guarantee on a machine that is not overloaded. */
const playsWithinMs = 2_000
/** The range of time for which the partition stays after everyone plays again. */
const lastsMs = [500, 3_000] as const

/** Chooses the bridge node and the two sides. */
const shapeOf = Effect.fnUntraced(function*(whole: ReadonlyArray<Status>, round: number) {
  const byId = whole.map((_, place) => place).sort((a, b) => whole[a]!.peerId < whole[b]!.peerId ? -1 : 1)
  const rank = round % byId.length
  const sides = Array.from(yield* Random.shuffle(byId.filter((_, at) => at !== rank)))
  return { rank, middle: byId[rank]!, one: sides.splice(0, Math.ceil(sides.length / 2)), other: sides }
})

/** Milliseconds until every node's clock has passed the highest clock at the start of the partition. */
const untilAllPlay = Effect.fnUntraced(function*(cluster: LanCluster) {
  const began = performance.now()
  const look = Effect.map(cluster.look, (all) => all.filter((status) => status !== null))
  const furthest = Math.max(...(yield* look).map(({ clock }) => clock))
  yield* NodeProcess.until(
    Effect.map(look, (all) => {
      const playing = all.filter(({ clock }) => clock > furthest)
      return playing.length === cluster.nodes().length ? all : null
    }),
    "all nodes to play through the bridge node",
    { everyMs: 20 }
  )
  return performance.now() - began
})

export const run = Effect.fnUntraced(function*(cluster: LanCluster, rounds: number) {
  const tally = Audit.tally()
  const standstill: Array<number> = []
  const notes: Array<string> = []
  for (let round = 0; round < rounds; round++) {
    const before = yield* cluster.settle
    const undone = Undone.mark(cluster, before)
    const { middle, one, other, rank } = yield* shapeOf(before, round)
    yield* cluster.network.apply(Faults.split(one, other))
    const ms = yield* untilAllPlay(cluster)
    standstill.push(ms)
    const names = (places: ReadonlyArray<number>) => places.map((place) => before[place]!.name).join(" and ")
    notes.push(
      `${names(one)} | ${names([middle])} (rank ${rank + 1} by id) | ${names(other)}: all play after ${
        Math.round(ms)
      } ms`
    )
    yield* Effect.sleep(Duration.millis(yield* Random.nextIntBetween(...lastsMs)))
    yield* cluster.network.apply(Faults.none)
    const { statuses } = yield* untilOneHost(cluster, before.map((_, place) => place), "all nodes to follow one host")
    for (const [place, status] of statuses.entries()) {
      tally.broken.push(...Lineage.regressions(before[place]!, status))
    }
    Undone.count(tally, cluster, undone, yield* cluster.settle, [])
    yield* Audit.living(tally, cluster)
    Figures.progress(round + 1, rounds, `bridge: pause p50 ${Figures.distribution(standstill).p50} ms`)
  }
  return Finding.make("bridge", rounds, tally, {
    distributions: { standstillMs: standstill },
    goals: ({ standstillMs }) => [Finding.goal("longest pause (ms)", standstillMs!.max, playsWithinMs)],
    notes
  })
})
