/** Mutants of the checks that skip unchanged objects. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./rules.ts"

const [views, digests, purity] = [
  "core/data/checks/ViewChecks.ts",
  "core/room/Digests.ts",
  "tools/simulation/oracles/Rules.ts"
]

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "checking a shared view as it is sent",
    edits: [edit("core/client/session/RoomFeed.ts", "!isPackedDelta &&", "false &&")],
    scenario: "a mutated object does not leak through the shared view",
    caughtBy: /^leak/
  },
  {
    lacks: "checking a private view as it is sent",
    edits: [edit("core/client/session/ViewSender.ts", "!isPackedDelta &&", "false &&")],
    scenario: "a mutated object does not leak through a private view",
    caughtBy: /^leak/
  },
  {
    lacks: "checking whole views after a mutation",
    edits: [edit(views, " && !mutated.has(schema)", "")],
    scenario: "a mutated object does not leak through the shared view",
    caughtBy: /^unreported/
  },
  {
    lacks: "forgetting the objects of earlier states",
    edits: [edit(views, "this.passed = new Map()", "")],
    scenario: "an object is checked again when it returns to a view",
    caughtBy: /^leak/
  },
  {
    lacks: "the whole hash for rules that mutate",
    edits: [edit(digests, "history.isMutated ? null : fresh", "fresh")],
    scenario: "rules that keep mutating cause no desync",
    caughtBy: /^desync/
  },
  {
    lacks: "comparing bytes after a call",
    edits: [edit(purity, "!this.copies.hasSameBytes(state, copy)", "false")],
    scenario: "the simulator finds a write to bytes",
    caughtBy: /^missed/
  },
  {
    lacks: "comparing the objects that leave a state",
    edits: [edit(purity, " || !leavesIntact(state, copy, next)", "")],
    scenario: "the simulator finds a silent write to an object that leaves",
    caughtBy: /^missed/
  },
  {
    lacks: "sweeping the newest states",
    edits: [edit(purity, "this.newest.add(next)", "")],
    scenario: "the simulator finds a silent write to an object that stays",
    caughtBy: /^missed/
  }
]
