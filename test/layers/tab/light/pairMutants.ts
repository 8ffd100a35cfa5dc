/** Mutants of the rules by which a tab continues without another. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./pairStories.ts"

const scenario: Scenario = { tabs: 2, mishap: "cut off from the others, but not from meet", victim: 0 }
const caughtBy = /is lost|was told of a loss/

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "a member's wait for the grant",
    edits: [edit("core/tab/pair/Member.ts", "this.tellWitness(\"ask\", pair, bond)", "this.beAlone()")],
    scenario,
    caughtBy
  },
  {
    lacks: "the witness granting only once",
    edits: [edit("core/network/Witness.ts", "entry.grantedTo ??= secret", "entry.grantedTo = secret")],
    scenario,
    caughtBy
  },
  {
    lacks: "the host's wait for its partner",
    edits: [edit("layers/peer/ticking/PairDriver.ts", "hosting.followers.partner = awaited", "")],
    scenario: { ...scenario, mishap: "offline" },
    caughtBy
  }
]
