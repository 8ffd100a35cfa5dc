/** A hand-written scenario for `Simulation.run`, which replaces the fault plan and the setup that a seed would generate. */
import type { Conditions } from "../../../layers/node/virtual/VirtualPaths.ts"
import type { Standing } from "../../../services/Election.ts"
import type { Paths } from "../Paths.ts"
import type { Restart } from "../Rollout.ts"
import type { Fault } from "./Fault.ts"

export interface ScriptedFault {
  /** Milliseconds since the start of the run. */
  readonly atMs: number
  /** Delays the fault beyond `atMs` until this holds. It receives each slot's standing, or null if it has none. */
  readonly when?: (standings: ReadonlyArray<Standing | null>) => boolean
  readonly fault: Fault
}

/**
 * In a scripted run, node ids increase with the slot, so the bully election prefers the last node. The seed still decides
 * the order of fibers, the jitter and the bots' moves.
 *
 * @example
 * ```ts
 * const script: Script = { faults: [{ atMs: 1_000, fault: { kind: "pause", slot: 2, forMs: 800 } }] }
 * Simulation.run({ ...Simulation.defaults, seed: 1n, game, nodes: 3, durationMs: 3_000, script })
 * ```
 */
export interface Script {
  readonly faults: ReadonlyArray<ScriptedFault>
  /**
   * What survives a restart: nothing, the node's id and accepted reign, or also a journal with the given sync mode.
   * @default "identity"
   */
  readonly disks?: "none" | "identity" | "100ms" | "ack"
  /**
   * The network conditions while there is no fault.
   * @default { latencyMs: 1, jitterMs: 0.1 }
   */
  readonly network?: Partial<Conditions>
  /**
   * Wide-area paths between the machines, on top of `network`.
   * @default none, so the machines share a LAN
   */
  readonly paths?: Paths
  /**
   * When each machine first starts, by slot.
   * @default 0 for every machine
   */
  readonly startsMs?: ReadonlyArray<number>
  /**
   * With `upgrade`: when each machine gets the new version, by slot.
   * @default times that the seed selects
   */
  readonly restarts?: ReadonlyArray<Restart>
}
