/** Measures the CPU use of processes, and limits it with a cgroup. */
import { Duration, Effect, type Scope } from "effect"
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs"
import { BenchError } from "../NodeProcess.ts"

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
export const taken = (pids: ReadonlyArray<number>, overSeconds: number): Effect.Effect<number> => {
  const sum = Effect.sync(() => pids.reduce((all, pid) => all + secondsOf(pid), 0))
  return Effect.flatMap(
    sum,
    (before) => Effect.map(Effect.delay(sum, Duration.seconds(overSeconds)), (after) => (after - before) / overSeconds)
  )
}

/** Limits the processes to this many cores in total, until the scope closes. */
export const limit = (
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
