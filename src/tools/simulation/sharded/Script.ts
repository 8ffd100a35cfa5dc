/** A hand-written scenario for `ShardedSimulation.run`, which replaces the cluster and faults that a seed would generate. */
import { Effect } from "effect"
import { replace } from "./Deploys.ts"
import { divide, isolate, type World } from "./Faults.ts"
import type { Partition } from "./Partition.ts"

/** Runners are given by index. Times are in milliseconds. */
export type ScriptedFault =
  & { readonly atMs: number; readonly forMs: number }
  & (
    /** The runner crashes, and restarts after `forMs` at another address. */
    | { readonly kind: "kill"; readonly runner: number }
    /** These runners reach each other, but neither the other machines nor the database. */
    | { readonly kind: "split"; readonly side: ReadonlyArray<number> }
    /** These runners cannot reach the database. */
    | { readonly kind: "no-storage"; readonly side: ReadonlyArray<number> }
    /** This runner reaches only `peer`: no other machine, and not the database. */
    | { readonly kind: "only"; readonly runner: number; readonly peer: number }
    /** Nothing arrives in these directions. */
    | { readonly kind: "cut"; readonly directions: Partition["directions"] }
    /** The machine shuts down, and restarts after `forMs` with this version. Gateways follow the runners. */
    | { readonly kind: "deploy"; readonly machine: number; readonly version: number }
    /** Messages from one runner to another are held back and then delivered. */
    | { readonly kind: "stuck"; readonly from: number; readonly to: number }
  )

/** The cluster plays a ticking game. */
export interface Script {
  /** Whether the game has versions, a lifetime and deadlines. Every machine starts with version 1. */
  readonly hasVersions?: boolean
  /** @default 1 */
  readonly gateways?: number
  /** When each runner starts. */
  readonly startsMs: ReadonlyArray<number>
  /** The number of rooms. Their names, and so their shards, depend on the seed. */
  readonly rooms: number
  readonly journalSync: "ack" | number
  readonly faults: ReadonlyArray<ScriptedFault>
  /** Begins when the cluster has recovered from the faults, and lasts until it has settled again. */
  readonly partition?: Partition
  /** How long the cluster may take to recover after the last fault. */
  readonly settlesWithinMs: number
}

/** Injects a fault now. The effect completes when the fault has ended. */
export const inject = (world: World, fault: ScriptedFault): Effect.Effect<unknown> =>
  Effect.suspend((): Effect.Effect<unknown> => {
    if (fault.kind === "deploy") {
      return replace(world, [...world.runners, ...world.gateways][fault.machine]!, fault.version, false, fault.forMs)
    }
    world.log(JSON.stringify(fault))
    return Effect.delay(Effect.sync(begin(world, fault)), fault.forMs)
  })

/** Returns a function that ends the fault. */
const begin = (
  world: World,
  fault: Exclude<ScriptedFault, { readonly kind: "deploy" }>
): () => void => {
  const { gateways, lan, newId, runners } = world
  const idOf = (runner: number) => runners[runner]!.peerId
  const cutOff = (side: ReadonlyArray<number>, except: ReadonlyArray<number>) => {
    const others = [...runners, ...gateways].filter((_, index) => !except.includes(index)).map(({ peerId }) => peerId)
    const ids = side.map(idOf)
    return isolate(world, ids.flatMap((one) => others.flatMap((other) => [[one, other], [other, one]])), ids)
  }
  switch (fault.kind) {
    case "kill": {
      const machine = runners[fault.runner]!
      machine.kill()
      return () => {
        machine.peerId = newId()
        machine.start()
      }
    }
    case "split":
      return cutOff(fault.side, fault.side)
    case "only":
      return cutOff([fault.runner], [fault.runner, fault.peer])
    case "no-storage":
      return isolate(world, [], fault.side.map(idOf))
    case "cut":
      return divide(world, fault)
    case "stuck":
      lan.network.stick(idOf(fault.from), idOf(fault.to), fault.forMs)
      return () => {}
  }
}
