/** Mutants of the inputs and checksums that predicting clients receive. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./streams.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "comparing the checksum",
    edits: [edit("core/client/prediction/StateStream.ts", "!== this.checksum.of(view.game)", "< 0")],
    scenario: "a client that keeps diverging gets differences",
    caughtBy: /^inexact/
  },
  {
    lacks: "falling back to differences",
    edits: [edit("core/client/prediction/Divergence.ts", "recent < failuresMax && ", "")],
    scenario: "a client that keeps diverging gets differences",
    caughtBy: /^endless/
  },
  {
    lacks: "withholding actions by default",
    edits: [
      edit("core/room/Trail.ts", "typeof prediction === \"object\" && prediction.publicActions === true && ", "")
    ],
    scenario: "clients get only the result of an action, unless the game has publicActions",
    caughtBy: /^revealed/
  },
  {
    lacks: "withholding an action that emits an effect",
    edits: [edit("core/room/Trail.ts", "_tag !== \"emit\"", "true")],
    scenario: "clients get no account, no refused action and no action with an effect",
    caughtBy: /^revealed/
  }
]
