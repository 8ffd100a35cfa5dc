/**
 * Simulates a cluster of runners and gateways in virtual time, including the engine's `Sharding`, under crashes,
 * pauses, partitions and a slow database. The seed selects the cluster's size and its faults.
 * After the faults end, every room must be playable again. The cluster must then serve through a lasting partial
 * partition.
 */
import { Effect } from "effect"
import { RoomId } from "../../../protocol/Ids.ts"
import { type Outcome, type Plan, run as runRandom, simulate } from "./Runs.ts"
import { inject, type Script } from "./Script.ts"
import type { Setup } from "./World.ts"

export type { Outcome }

/**
 * Runs one simulation. Faults start during the first `durationMs`. `trace` receives a line for each event.
 *
 * @example
 * ```ts
 * const { finding } = ShardedSimulation.run(1, 60_000, console.log)
 * ```
 */
export const run = (seed: number, durationMs: number, trace?: (line: string) => void): Outcome =>
  runRandom(seed, durationMs, trace)

/** Runs a hand-written scenario. The seed still decides the order of fibers, the clocks' drift and the rooms' names. */
export const runScript = (seed: number, script: Script, trace?: (line: string) => void): Outcome => {
  const { faults, gateways = 1, journalSync, partition, settlesWithinMs, startsMs } = script
  const rooms = Array.from({ length: script.rooms }, (_, index) => RoomId.make(`room-${seed}-${index}`))
  const versions = script.hasVersions === true ? "sleeping" : undefined
  const fixed = { ordering: "tick", gatewayCount: gateways, closesRooms: false } as const
  const setup = (): Setup => ({ ...fixed, size: startsMs.length, journalSync, rooms, versions })
  const disturb: Plan["disturb"] = (world, count) => {
    const starts = [...world.runners, ...world.gateways].map((machine, index) =>
      Effect.delay(Effect.sync(() => machine.start()), startsMs[index] ?? 0)
    )
    for (const { kind } of faults) count(kind)
    const injected = faults.map((fault) => Effect.delay(inject(world, fault), fault.atMs))
    return Effect.all([...starts, ...injected], { concurrency: "unbounded" })
  }
  const durationMs = Math.max(...startsMs, ...faults.map(({ atMs, forMs }) => atMs + forMs))
  return simulate(seed, { setup, disturb, partition: () => partition, durationMs, settlesWithinMs }, trace)
}
