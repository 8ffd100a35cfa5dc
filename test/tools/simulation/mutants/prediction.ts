/** Mutants of the state that clients of a game with `prediction` receive. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { at, forever, loss, type Scenario } from "./scenario.ts"

const lossy: Scenario = {
  game: "predictedChimes",
  nodes: 1,
  players: 2,
  transport: "udp",
  durationMs: 3_000,
  faults: [at(1_000, loss(0.2, forever))]
}

export const prediction: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "sending the state for prediction without rounding it",
    edits: [edit("core/data/codec/Compiler.ts", "packing !== undefined && !isExact", "packing !== undefined")],
    scenario: lossy,
    caughtBy: /^exact: .*\/state\//
  },
  {
    lacks: "replacing the state for prediction with each view",
    edits: [
      edit("core/client/session/ViewCodec.ts", "      state: view.game", "      state: base?.state ?? view.game")
    ],
    scenario: lossy,
    caughtBy: /^exact: .*\/state\//
  }
]
