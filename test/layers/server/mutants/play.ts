/** Runs a scenario in the simulated runner cluster. */
import * as ShardedSimulation from "../../../../src/tools/simulation/sharded/ShardedSimulation.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { backendStories } from "../backend.ts"
import { histories } from "../histories.ts"
import { twins } from "../twins.ts"
import type { Scenario } from "./versions.ts"

/** Each variation delays the faults by this much more, so that they hit another phase of the ticks and leases. */
const shiftMs = 37

const findingOf = (story: () => void): string | null => {
  try {
    story()
    return null
  } catch (error) {
    return `one history: ${error}`
  }
}

export const play: Play<Scenario> = (script, variation, trace) => {
  if (typeof script === "string") return findingOf({ ...histories, ...backendStories, ...twins }[script])
  const faults = script.faults.map((fault) => ({ ...fault, atMs: fault.atMs + variation * shiftMs }))
  return ShardedSimulation.runScript(variation + 1, { ...script, faults }, trace).finding
}
