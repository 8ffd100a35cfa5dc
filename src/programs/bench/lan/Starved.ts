/**
 * Limits all nodes together to a tenth of the CPU time that they normally use. The host is slow but alive, so every
 * takeover is false.
 */
import { Duration, Effect } from "effect"
import * as Figures from "../../Figures.ts"
import * as Audit from "../Audit.ts"
import * as NodeProcess from "../NodeProcess.ts"
import * as Finding from "./Finding.ts"
import type { LanCluster } from "./LanCluster.ts"
import * as ProcessorShare from "./ProcessorShare.ts"
import * as Undone from "./Undone.ts"

/** The ratio of the CPU time that the nodes need to what they get. */
const load = 10
const measuredSeconds = 10
/** Time for the nodes to adapt their timeouts. */
const settlingSeconds = 60
/** A starved node is slow to answer. */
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
  // A node that wrongly suspects the host briefly hosts an epoch of its own.
  Undone.count(tally, cluster, undone, free, pids.map((_, place) => place))
  const reigns = after.epoch! - settled.epoch!
  return Finding.make("starved", 1, tally, {
    counts: {
      processorPercent: Math.round(100 * taken / load),
      reignsInTheFirstMinute: settled.epoch! - before.epoch!,
      reignsAfterwards: reigns,
      ticksPerSecond: Math.round(1_000 * (after.clock - settled.clock) / (after.uptimeMs - settled.uptimeMs))
    },
    goals: () => [Finding.goal("host changes after the first minute", reigns, minutes)]
  })
})
