/** Mutants of the recorder. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./scenarios.ts"

const errors = "a player's errors neither fill the memory nor displace others"

const table: ReadonlyArray<readonly [lacks: string, scenario: Scenario, file: string, from: string, to: string]> = [
  [
    "the limit of a tape",
    "a recording is bounded, and ends at the room's state",
    "host/recording/Tapes",
    "newer.weight < weightMax && ",
    ""
  ],
  [
    "comparing a tape's last state",
    "a state that no event has produced begins a new recording",
    "host/recording/Tapes",
    " && tape.last!.game === state.game",
    ""
  ],
  [
    "the recording from before a retry",
    "a retry keeps the moves that have led to the failure",
    "host/recording/Recorder",
    "this.beforeRetry(recording) ?? ",
    ""
  ],
  [
    "the limit of a stored recording",
    "the largest room still fits into a message with its failure",
    "host/recording/Stored",
    "bytesOf(recording, limit)",
    "bytesOf(recording)"
  ],
  [
    "the limit of a tick's recordings",
    "rooms that fail in the same tick do not overflow its message",
    "host/faults/RuleRunner",
    "savedBytes < savedBytesMax",
    "true"
  ],
  ["the limit of one line's errors", errors, "host/recording/SavedFailures", "alike.length > perSiteMax", "false"],
  ["the limit of all errors", errors, "host/recording/SavedFailures", "entries.size <= failuresMax && ", ""]
]

export const mutants: ReadonlyArray<Mutant<Scenario>> = table.map(([lacks, scenario, file, from, to]) => (
  { lacks, scenario, edits: [edit(`core/${file}.ts`, from, to)], caughtBy: /^broken/ }
))
