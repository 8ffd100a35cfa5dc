/** Mutants of the time limit in a tab's Worker. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Rule } from "./scenario.ts"

export const loops: ReadonlyArray<Mutant<Rule>> = [
  {
    lacks: "ignoring the time in which a looping tab was frozen",
    edits: [edit("core/tab/LoopTimer.ts", "Math.min(gapMs, gapMaxMs)", "gapMs")],
    scenario: { rule: "frozen" },
    caughtBy: /^loops: a frozen tab/
  },
  {
    lacks: "a timeout in a looping tab whose rules catch the interruption",
    edits: [edit("core/tab/LoopTimer.ts", "own.ranMs >= withinMs", "false")],
    scenario: { rule: "caught" },
    caughtBy: /^loops: the result/
  }
]
