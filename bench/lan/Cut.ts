/**
 * Partitions the network, in both directions or in one, and heals it. Measures the time until there is one host again,
 * and checks which side's game survives and that the other side is notified.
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

export type Kind = "split" | "one-way"

/** The range of time for which a partition stays after both sides have settled. */
const cutMs = [500, 6_000] as const
const healingMsMax = 2_000

/** Picks a random minority, such as two of five. It includes the host in every other round. */
const minority = Effect.fnUntraced(function*(cluster: LanCluster, host: number, round: number) {
  const size = Math.floor((cluster.nodes().length - 1) / 2)
  const followers = Array.from(yield* Random.shuffle(others(cluster, [host])))
  return round % 2 === 0 ? followers.slice(0, size) : [host, ...followers.slice(0, size - 1)]
})

/** A one-way partition changes direction every two rounds. */
const faultsOf = (kind: Kind, round: number, few: ReadonlyArray<number>, many: ReadonlyArray<number>): Faults.Faults =>
  kind === "split" ? Faults.split(few, many) : round % 4 < 2 ? Faults.oneWay(few, many) : Faults.oneWay(many, few)

/** Waits until each side has a host, except a minority under a quorum, which must wait. */
const settleApart = Effect.fnUntraced(function*(
  cluster: LanCluster,
  few: ReadonlyArray<number>,
  many: ReadonlyArray<number>
) {
  yield* untilOneHost(cluster, many, "the larger side to have a host")
  if (!cluster.quorum) return yield* untilOneHost(cluster, few, "the smaller side to have a host")
  // A host that has lost its majority waits as the host, and the nodes cut off with it as its peers.
  yield* NodeProcess.until(
    Effect.map(Effect.forEach(few, cluster.lookAt, { concurrency: "unbounded" }), (all) => {
      const here = new Set(all.map((status) => status?.peerId))
      return all.every((status) => status !== null && (status.host === null || here.has(status.host))) ? all : null
    }),
    "the smaller side to wait"
  )
})

const all = (cluster: LanCluster) => cluster.nodes().map((_, place) => place)

const known = Effect.fnUntraced(function*(cluster: LanCluster) {
  const statuses = yield* cluster.look
  const answered = statuses.filter((status) => status !== null)
  return answered.length === statuses.length
    ? answered
    : yield* new NodeProcess.BenchError({ detail: "A node did not report its status." })
})

/** Node numbers for display, counted from 1. */
const numbers = (places: ReadonlyArray<number>): string => places.map((place) => place + 1).join(" and ")

const wasNotified = (before: Status, after: Status): boolean => after.counters.lossesTold > before.counters.lossesTold

export const run = Effect.fnUntraced(function*(cluster: LanCluster, kind: Kind, rounds: number) {
  const tally = Audit.tally()
  const healing: Array<number> = []
  const notes: Array<string> = []
  let losersTold = 0
  /**
   * Rounds that the minority won. On an overloaded machine, a host may suspect its own peers just as the sides part or
   * meet.
   */
  let upsets = 0
  let lostByCuts = 0
  for (let round = 0; round < rounds; round++) {
    const whole = yield* cluster.settle
    const host = hostOf(whole)
    const few = yield* minority(cluster, host, round)
    const many = others(cluster, few)
    const undone = Undone.mark(cluster, whole)
    yield* cluster.network.apply(faultsOf(kind, round, few, many))
    if (kind === "split") yield* settleApart(cluster, few, many)
    else yield* Effect.sleep(Duration.seconds(1))
    const apart = yield* known(cluster)
    const lastedMs = yield* Random.nextIntBetween(...cutMs)
    yield* Effect.sleep(Duration.millis(lastedMs))
    const before = yield* known(cluster)
    const still = all(cluster).filter((place) => before[place]!.clock === apart[place]!.clock)
    const began = performance.now()
    yield* cluster.network.apply(Faults.none)
    yield* untilOneHost(cluster, all(cluster), "all nodes to follow one host again")
    const healedMs = performance.now() - began
    healing.push(healedMs)
    notes.push([
      `round ${round + 1}: ${numbers(few)} cut off${
        few.includes(host) ? ", including the host," : ""
      } for ${lastedMs} ms more`,
      ...(still.length === 0 ? [] : [`the game paused on ${numbers(still)}`]),
      `healed in ${Math.round(healedMs)} ms`
    ].join("; "))
    const after = yield* known(cluster)
    const notified = all(cluster).filter((place) => wasNotified(before[place]!, after[place]!))
    const isUpset = !cluster.quorum && String(notified) === String(many)
    if (isUpset) upsets++
    // After a one-way partition, either side's game may survive.
    const losers = kind === "one-way" ? notified : isUpset ? many : few
    losersTold += losers.filter((place) => notified.includes(place)).length
    tally.broken.push(...judge(cluster, kind, before, after, losers))
    for (const place of kind === "split" ? many : []) {
      if (!wasNotified(whole[place]!, before[place]!)) continue
      lostByCuts++
      if (cluster.quorum) tally.broken.push(`${before[place]!.name} lost data in the partition itself`)
    }
    Undone.count(tally, cluster, undone, yield* cluster.settle, losers)
    yield* Audit.living(tally, cluster)
    labelRound(tally, round)
    Figures.progress(round + 1, rounds, `${kind}: healing p50 ${Figures.distribution(healing).p50} ms`)
  }
  return Finding.make(kind, rounds, tally, {
    distributions: { healingMs: healing },
    counts: { losersTold, upsets, lostByCuts },
    goals: ({ healingMs }) => [
      Finding.goal("longest healing time (ms)", healingMs!.max, healingMsMax),
      ...(kind === "split" ? [Finding.goal("partitions won by the smaller side", upsets, 0)] : []),
      Finding.goal("nodes that lost data in the partition itself", lostByCuts, 0)
    ],
    notes
  })
})

/** Prefixes the latest violations with their round. */
const labelRound = ({ broken }: Audit.Tally, round: number): void => {
  for (let i = broken.length - 1; i >= 0 && !broken[i]!.startsWith("round "); i--) {
    broken[i] = `round ${round + 1}: ${broken[i]}`
  }
}

/** Describes the guarantees that healing violated. */
const judge = (
  cluster: LanCluster,
  kind: Kind,
  before: ReadonlyArray<Status>,
  after: ReadonlyArray<Status>,
  losers: ReadonlyArray<number>
): ReadonlyArray<string> =>
  after.flatMap((status, place) => {
    const was = before[place]!
    const loses = losers.includes(place) && !cluster.quorum
    if (!loses) {
      return [
        // In a one-way partition, a host may have ordered events that nobody saw. Dropping those is not a loss.
        ...(kind === "split" ? Lineage.regressions(was, status) : []),
        ...(wasNotified(was, status) ? [`${status.name} was notified of a loss although its game survived`] : [])
      ]
    }
    return kind === "split" && !wasNotified(was, status) ? [`${status.name} was not notified of its loss`] : []
  })
