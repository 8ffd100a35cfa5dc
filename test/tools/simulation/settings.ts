import { Gather } from "../../../src/entries/games.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"

/** Three nodes that play Gather for ten seconds. */
export const settings = (change: Partial<Simulation.Settings> = {}): Simulation.Settings => ({
  ...Simulation.defaults,
  seed: 1n,
  nodes: 3,
  durationMs: 10_000,
  game: Gather,
  ...change
})
