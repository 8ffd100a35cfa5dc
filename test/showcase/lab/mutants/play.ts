/** Runs a tutorial chapter's probe, as `npm run lab:probe` does. */
import { AssertionError } from "node:assert"
import type { Play } from "../../../mutation/Mutant.ts"
import { played, probes, scenariosOf } from "../probes.ts"
import type { Probe } from "./mutants.ts"

export const play: Play<Probe> = ({ chapter, withSeeds }, variation) => {
  const scenarios = scenariosOf(chapter)
  try {
    if (withSeeds) played({ ...scenarios[0]!, seed: variation + 1 }, 10_000)
    else probes[chapter]!(scenarios)
    return null
  } catch (error) {
    if (error instanceof AssertionError) return `probe: ${error.message}`
    throw error
  }
}
