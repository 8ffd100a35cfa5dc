/** Runs a scenario in the cluster simulator. */
import { games } from "../../../../src/entries/games.ts"
import * as Simulation from "../../../../src/tools/simulation/Simulation.ts"
import { scribbling } from "../../../layers/hosting/actions/notebook.ts"
import { market } from "../../../layers/hosting/backend/shop.ts"
import { chimes } from "../../../layers/hosting/events/chimes.ts"
import { showdown } from "../../../layers/hosting/secrets/showdown.ts"
import { idleTally } from "../../../layers/node/mesh/tally.ts"
import { turnsWith } from "../../../matrix/fair.ts"
import type { Play } from "../../../mutation/Mutant.ts"
import { tallies } from "../upgraded.ts"
import { playCatchUp } from "./catchUp.ts"
import { rules } from "./rules.ts"
import type { CatchUp, Rule, Scenario } from "./scenario.ts"

/** Each variation delays the faults by this much more, so that they hit another phase of the ticks and heartbeats. */
const shiftMs = 3.7

const chiming = {
  chimes: () => chimes(),
  predictedChimes: () => chimes({ prediction: true })
}

const turns = () => turnsWith(400)

const testGames = { notebook: scribbling, showdown, market, idleTally, turns, ...chiming } as Record<
  string,
  typeof market
>

export const play: Play<Scenario | CatchUp | Rule> = (scenario, variation, trace) => {
  if ("rule" in scenario) return rules[scenario.rule]()
  if ("logs" in scenario) return playCatchUp(scenario, trace)
  const { durationMs, faults, game = "gather" } = scenario
  const shift = variation * shiftMs
  const shifted = faults.map((one) => one.atMs === 0 ? one : { ...one, atMs: one.atMs + shift })
  const { violation } = Simulation.run(
    {
      ...Simulation.defaults,
      nodes: 3,
      mode: "safety",
      ...scenario,
      seed: BigInt(variation + 1),
      game: testGames[game]?.("tick") ?? games[game]!,
      ...(scenario.upgraded && tallies(scenario.upgraded)),
      durationMs: durationMs + shift,
      script: { ...scenario, faults: shifted }
    },
    { kept: 0, write: trace ?? null }
  )
  return violation && `${violation.promise}: ${violation.detail} (at ${Math.round(violation.atMs)} ms)`
}
