/** A game with impure rules, which gives the oracles something to find. */
import { tallyOf } from "../../layers/node/mesh/tally.ts"

/** Nodes diverge when a player goes away, because `away` stores a counter that all nodes in the process share. */
export const divergent = () => {
  let calls = 0
  return tallyOf({ name: "divergent", tickRate: 60, away: (state) => void (state.mark = ++calls) })
}
