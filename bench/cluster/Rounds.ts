/** Injects faults into a cluster under load, and measures what its players see. */
import { Effect } from "effect"
import { processorSeconds, rounded } from "../../src/programs/measure/bench/hosted/Measuring.ts"
import * as NodeProcess from "../../src/programs/measure/bench/NodeProcess.ts"
import type { Crowd } from "./Crowd.ts"
import type { Machines } from "./Machines.ts"

export const signals = { kill: "SIGKILL", silent: "SIGSTOP", drain: "SIGTERM", both: "SIGKILL" } as const
export type Mode = keyof typeof signals

/** The minimum time for which pauses are observed before and after a fault. */
const windowMs = 500

/** The CPU cores that these processes use together over the next `seconds`. */
export const cores = Effect.fnUntraced(function*(pids: ReadonlyArray<number>, seconds: number) {
  const spent = () => pids.reduce((sum, pid) => sum + (processorSeconds(pid) ?? NaN), 0)
  const before = spent()
  const beganMs = performance.now()
  yield* Effect.sleep(seconds * 1_000)
  return rounded((spent() - before) * 1_000 / (performance.now() - beganMs), 3)
})

/** The sum of a metric over these processes. */
export const metric = (nodes: ReadonlyArray<NodeProcess.NodeProcess>, name: string) =>
  Effect.map(
    Effect.forEach(nodes, ({ read, url }) => read(`${url}/metrics`, 10_000)),
    (texts) =>
      [...texts.join("\n").matchAll(new RegExp(`^${name}\\b.* (\\S+)$`, "gm"))].reduce(
        (sum, [, value]) => sum + Number(value),
        0
      )
  )

/** Takes one runner down (two with `both`) and brings it back. Returns times in milliseconds, one per room. */
export const round = Effect.fnUntraced(
  function*({ restart, runners, settle }: Machines, { forget, witnesses }: Crowd, mode: Mode, turn: number) {
    const statuses = yield* settle
    const victims = (mode === "both" ? [turn, turn + 1] : [turn]).map((at) => runners[at % runners.length]!)
    const theirs = witnesses.filter(({ room }) =>
      victims.some(({ index }) => statuses[index]!.rooms.some((one) => one.room === room))
    )
    yield* Effect.delay(forget, 3 * windowMs)
    yield* Effect.sleep(windowMs)
    const calm = witnesses.map(({ longestMs }) => longestMs)

    yield* forget
    for (const { child } of victims) child.kill(signals[mode])
    yield* Effect.sleep(windowMs)
    const haveMoved = Effect.sync(() => theirs.every(({ failoversMs }) => failoversMs.length > 0) || null)
    yield* NodeProcess.until(haveMoved, "the runner's rooms to resume")
    const own = theirs.map(({ failoversMs }) => failoversMs[0]!)
    const others = witnesses.filter((one) => !theirs.includes(one)).map(({ atMs, longestMs }) =>
      Math.max(longestMs, performance.now() - atMs)
    )

    yield* forget
    if (mode === "silent") victims[0]!.child.kill("SIGCONT")
    else yield* Effect.forEach(victims, restart)
    yield* settle
    return { calm, own, others, back: witnesses.flatMap(({ failoversMs }) => failoversMs) }
  }
)
