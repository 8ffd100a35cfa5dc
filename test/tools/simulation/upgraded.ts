/** Two versions of a game, for simulated upgrades. */
import type { AnyGame } from "../../../src/games/Game.ts"
import type { Settings } from "../../../src/tools/simulation/Simulation.ts"
import { tallyAt, tallyOf } from "../../layers/node/mesh/tally.ts"

const firstStep = (state: object) => {
  if ("upgrades" in state) throw new Error("the step ran twice")
  return { ...state, upgrades: 1 }
}

/** The tally and its third version, whose state counts its migrations. */
export const tallies = (ordering: AnyGame["ordering"]): { readonly game: AnyGame; readonly upgrade: AnyGame } => ({
  game: tallyOf({ ordering }),
  upgrade: tallyAt(3, firstStep, { ordering })
})

/** Every kind of cluster that can be upgraded. */
export const setups: Readonly<Record<string, Partial<Settings>>> = {
  "bully elections": tallies("tick"),
  "Raft elections": { ...tallies("tick"), election: "raft" },
  "a quorum": { ...tallies("tick"), quorum: true },
  "thin clients": { ...tallies("tick"), players: 2, transport: "udp" },
  "a committed game": tallies("committed")
}
