/** Runs a scenario in the simulated runner cluster. */
import type { Script } from "../../../src/simulation/sharded/Script.ts"
import * as ShardedSimulation from "../../../src/simulation/sharded/ShardedSimulation.ts"
import type { Play } from "../../mutation/Mutant.ts"

/** Each variation delays the faults by this much more, so that they hit another phase of the ticks and leases. */
const shiftMs = 37

export const play: Play<Script> = (script, variation, trace) => {
  const faults = script.faults.map((fault) => ({ ...fault, atMs: fault.atMs + variation * shiftMs }))
  return ShardedSimulation.runScript(variation + 1, { ...script, faults }, trace).finding
}
