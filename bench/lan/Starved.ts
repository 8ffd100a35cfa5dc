/**
 * Limits all nodes together to a tenth of the CPU time that they normally use. The host is slow but alive, so every
 * takeover is false.
 */
import { Duration, Effect, type Scope } from "effect"
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs"
import * as Figures from "../../src/programs/cli/Figures.ts"
import * as Audit from "../../src/programs/measure/bench/Audit.ts"
import * as NodeProcess from "../../src/programs/measure/bench/NodeProcess.ts"
import { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"
import * as Finding from "./Finding.ts"
import type { LanCluster } from "./LanCluster.ts"
import * as Undone from "./Undone.ts"

/** The unit of time in /proc. */
const clockTicksPerSecond = 100
const periodUs = 100_000

const root = "/sys/fs/cgroup"
/** cgroup v2 has a single hierarchy, and v1 has one per controller. */
const isUnified = existsSync(`${root}/cgroup.controllers`)
const parent = isUnified ? root : `${root}/cpu`

const secondsOf = (pid: number): number => {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ").slice(11, 13)
  return (Number(user) + Number(system)) / clockTicksPerSecond
}

/** The average number of cores that the processes use over the next `overSeconds`. */
const coresUsed = (pids: ReadonlyArray<number>, overSeconds: number): Effect.Effect<number> => {
  const sum = Effect.sync(() => pids.reduce((all, pid) => all + secondsOf(pid), 0))
  return Effect.flatMap(
    sum,
    (before) => Effect.map(Effect.delay(sum, Duration.seconds(overSeconds)), (after) => (after - before) / overSeconds)
  )
}

/** Limits the processes to this many cores in total, until the scope closes. */
const limitCores = (
  pids: ReadonlyArray<number>,
  processors: number
): Effect.Effect<void, BenchError, Scope.Scope> => {
  const group = `${parent}/hostless-${process.pid}`
  const quotaUs = Math.round(processors * periodUs)
  const enter = (path: string) => {
    for (const pid of pids) writeFileSync(`${path}/cgroup.procs`, String(pid))
  }
  const acquire = Effect.try({
    try: () => {
      if (isUnified) writeFileSync(`${root}/cgroup.subtree_control`, "+cpu")
      mkdirSync(group)
      if (isUnified) writeFileSync(`${group}/cpu.max`, `${quotaUs} ${periodUs}`)
      else {
        writeFileSync(`${group}/cpu.cfs_period_us`, String(periodUs))
        writeFileSync(`${group}/cpu.cfs_quota_us`, String(quotaUs))
      }
      enter(group)
    },
    catch: (error) => new BenchError({ detail: `Cannot create a cgroup: ${(error as Error).message}` })
  })
  return Effect.acquireRelease(acquire, () =>
    Effect.ignore(Effect.try(() => {
      enter(parent)
      rmdirSync(group)
    })))
}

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
  const taken = yield* coresUsed(pids, measuredSeconds)
  const [before, settled, after] = yield* Effect.scoped(Effect.gen(function*() {
    const before = yield* lookAt(cluster)
    yield* limitCores(pids, taken / load)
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
