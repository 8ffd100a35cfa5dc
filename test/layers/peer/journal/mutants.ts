/** Mutants of the journal's state records. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { recordRules } from "./recordRules.ts"

export const mutants: ReadonlyArray<Mutant<keyof typeof recordRules>> = [
  {
    lacks: "a state record with each action",
    edits: [edit("core/storage/journal/WriteAhead.ts", "change.needsRecord || ", "")],
    scenario: "an action is never applied again",
    caughtBy: /^lost:/
  },
  {
    lacks: "dropping the ticks of other rules",
    edits: [edit("core/storage/journal/Restoring.ts", "isSame(this.rules, rulesIn(header))", "true")],
    scenario: "only the same rules apply the last ticks",
    caughtBy: /^foreign:/
  },
  {
    lacks: "a state record for a resting room",
    edits: [edit("layers/peer/journal/JournalWriter.ts", "(leftMs <= 0)", "(false)")],
    scenario: "ticks get a record within a second, even if the room rests",
    caughtBy: /^lost:/
  },
  {
    lacks: "atomic writes",
    edits: [edit("core/storage/journal/LogWriter.ts", "frame.kind | moreFollows", "frame.kind")],
    scenario: "a write that is torn at any byte counts wholly or not at all",
    caughtBy: /^torn:/
  },
  {
    lacks: "refusing an update after an earlier release has crashed",
    edits: [edit("upgrade/Journal.ts", "isFinal(file) && (version", "(version")],
    scenario: "other rules refuse the crashed log of an earlier release",
    caughtBy: /^lost:/
  }
]
