/** Measures timer lateness: of a node's ticks, from its metrics, and of an idle process as a baseline. */
import { Effect, Schedule } from "effect"
import * as NodeProcess from "../NodeProcess.ts"
import * as AskedProcess from "./AskedProcess.ts"

export interface Look {
  /** Cumulative histogram buckets: an upper bound, and the number of ticks no later than that. */
  readonly ticks: ReadonlyArray<readonly [seconds: number, count: number]>
  readonly residentMB: number
}

export const look = (node: NodeProcess.NodeProcess): Effect.Effect<Look, NodeProcess.BenchError> =>
  node.read(`${node.url}/metrics`, 2_000).pipe(
    Effect.filterOrFail(
      (text) => text !== null,
      () => new NodeProcess.BenchError({ detail: "The host does not answer." })
    ),
    Effect.retry(Schedule.recurs(3)),
    Effect.map((text): Look => ({
      ticks: Array.from(
        text.matchAll(/^hostless_tick_deviation_seconds_bucket\{.*?le="([^"]+)".*?\} (\d+)/gm),
        ([, bound, count]) => [bound === "+Inf" ? Infinity : Number(bound), Number(count)] as const
      ),
      residentMB: Number(/^hostless_resident_bytes(?:\{.*\})? (\S+)/m.exec(text)?.[1] ?? 0) / 1e6
    }))
  )

/** A percentile of tick lateness between two readings, in milliseconds, interpolated linearly within its bucket. */
export const percentile = (share: number, before: Look, after: Look): number => {
  const counts = after.ticks.map(([bound, count], i) => [bound, count - (before.ticks[i]?.[1] ?? 0)] as const)
  const wanted = share * (counts.at(-1)?.[1] ?? 0)
  const at = counts.findIndex(([, count]) => count >= wanted)
  const [low, below] = counts[at - 1] ?? [0, 0]
  const [high, upTo] = counts[at]!
  if (high === Infinity) return low * 1_000
  return Math.round(10_000 * (low + (high - low) * (wanted - below) / Math.max(1, upTo - below))) / 10
}

/** A script that wakes at the tick rate and reports how far the intervals deviated, like a host's metrics. */
const waiting = `
  const [everyMs, all] = [1000 / 60, []]
  let due = performance.now()
  const wait = (last) => {
    due += everyMs
    setTimeout(() => {
      const now = performance.now()
      all.push(Math.abs(now - last - everyMs))
      wait(now)
    }, Math.max(0, due - performance.now()))
  }
  wait(due)
  process.stdin.on("data", () => console.log(JSON.stringify(all.splice(0)))).on("end", () => process.exit())
`

/**
 * The lateness of an idle process since the last call, which is the best this machine can do. It runs until the scope
 * closes.
 */
export const waiter = Effect.map(
  AskedProcess.start<ReadonlyArray<number>>("the idle process", ["-e", waiting]),
  ({ ask }) => ask
)
