/** The simulator's oracles, including the one for private views, accept a card game under random faults. */
import { assert, it } from "vitest"
import * as Simulation from "../../../../src/tools/simulation/Simulation.ts"
import { testSeed } from "../../../setup/chance.ts"
import { showdown } from "./showdown.ts"

it.each([[testSeed, false], [testSeed + 2, true]])(
  "thin clients see only their own hands (seed %i)",
  (seed, quorum) => {
    const settings = { ...Simulation.defaults, nodes: 3, players: 4, quorum, durationMs: 15_000 }
    const { violation } = Simulation.run(
      { ...settings, seed: BigInt(seed), game: showdown("tick") },
      { kept: 0, write: null }
    )
    assert.isNull(violation && violation.message)
  }
)
