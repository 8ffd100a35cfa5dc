/** How late things are: a node's ticks by its metrics, and a process that does nothing but wait for its turn. */
import { Effect, Schedule } from "effect"
import * as NodeProcess from "../NodeProcess.ts"
import * as AskedProcess from "./AskedProcess.ts"

export interface Look {
  /** Up to how many seconds, and how many ticks were no later than that. */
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

/** A percentile of how late ticks were between two looks, in milliseconds: within its step of the histogram, a straight line. */
export const percentile = (share: number, before: Look, after: Look): number => {
  const counts = after.ticks.map(([bound, count], i) => [bound, count - (before.ticks[i]?.[1] ?? 0)] as const)
  const wanted = share * (counts.at(-1)?.[1] ?? 0)
  const at = counts.findIndex(([, count]) => count >= wanted)
  const [low, below] = counts[at - 1] ?? [0, 0]
  const [high, upTo] = counts[at]!
  if (high === Infinity) return low * 1_000
  return Math.round(10_000 * (low + (high - low) * (wanted - below) / Math.max(1, upTo - below))) / 10
}

/** Wakes as often as a game ticks, and tells by how much the times between were off, as a host's metrics do. */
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

/** What a process that does nothing else was late by since it was last asked: what the machine allows. There as long as the scope is open. */
export const waiter = Effect.map(
  AskedProcess.start<ReadonlyArray<number>>("the process that waits", ["-e", waiting]),
  ({ ask }) => ask
)
