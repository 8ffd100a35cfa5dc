/**
 * All nodes together get a tenth of the processor time that they take when they are left alone: whoever takes a host for
 * dead that has just not had its turn is mistaken.
 */
import { Duration, Effect } from "effect"
import * as Figures from "../../Figures.ts"
import * as Audit from "../Audit.ts"
import * as NodeProcess from "../NodeProcess.ts"
import * as Finding from "./Finding.ts"
import type { LanCluster } from "./LanCluster.ts"
import * as ProcessorShare from "./ProcessorShare.ts"
import * as Undone from "./Undone.ts"

/** How many times more they would take than they get. */
const load = 10
const measuredSeconds = 10
/** In which they learn how slow they all are. */
const settlingSeconds = 60
/** A node that hardly runs takes its time to answer. */
const answerMs = 30_000

const lookAt = (cluster: LanCluster) =>
  Effect.flatMap(
    NodeProcess.status(cluster.nodes()[0]!, answerMs),
    (status) =>
      status === null ? new NodeProcess.BenchError({ detail: "A node does not answer." }) : Effect.succeed(status)
  )

export const run = Effect.fnUntraced(function*(cluster: LanCluster, minutes: number) {
  const tally = Audit.tally()
  const undone = Undone.mark(cluster, yield* cluster.settle)
  const pids = cluster.nodes().map(({ child }) => child.pid!)
  const taken = yield* ProcessorShare.taken(pids, measuredSeconds)
  const [before, settled, after] = yield* Effect.scoped(Effect.gen(function*() {
    const before = yield* lookAt(cluster)
    yield* ProcessorShare.limit(pids, taken / load)
    yield* Effect.sleep(Duration.seconds(settlingSeconds))
    const settled = yield* lookAt(cluster)
    for (let minute = 0; minute < minutes; minute++) {
      yield* Effect.sleep(Duration.minutes(1))
      Figures.progress(minute + 1, minutes, "minutes: starved")
    }
    return [before, settled, yield* lookAt(cluster)] as const
  }))
  const free = yield* cluster.settle
  yield* Audit.living(tally, cluster)
  // Whoever takes a live host for dead has a reign of its own for a moment.
  Undone.count(tally, cluster, undone, free, pids.map((_, place) => place))
  const reigns = after.epoch! - settled.epoch!
  return Finding.make("starved", 1, tally, {
    counts: {
      processorPercent: Math.round(100 * taken / load),
      reignsInTheFirstMinute: settled.epoch! - before.epoch!,
      reignsAfterwards: reigns,
      ticksPerSecond: Math.round(1_000 * (after.clock - settled.clock) / (after.uptimeMs - settled.uptimeMs))
    },
    goals: () => [Finding.goal("reigns after the first minute", reigns, minutes)]
  })
})
