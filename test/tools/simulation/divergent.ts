/** A game with impure rules, which gives the oracles something to find. */
import { define } from "../../../src/games/Game.ts"
import { tallyOf } from "../../layers/node/mesh/tally.ts"

/** Nodes diverge when a player goes away, because `away` stores a counter that all nodes in the process share. */
export const divergent = () => {
  const tally = tallyOf({ tickRate: 60 })
  let calls = 0
  return define({
    ...tally,
    name: "divergent",
    away: (state, seat) => ({ ...tally.away!(state, seat), mark: ++calls })
  })
}
