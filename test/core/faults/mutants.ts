/** Mutants of the policy for rules that fail. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./scenarios.ts"

const table: ReadonlyArray<readonly [lacks: string, scenario: Scenario, file: string, from: string, to: string]> = [
  ["checking each state", "an invalid result is refused", "host/faults/Trial", "this.check(verdict, next)", ""],
  [
    "removing undefined fields",
    "an undefined field is missing",
    "room/Applying",
    "asStored(result.state, before)",
    "result.state"
  ],
  [
    "reporting a slow trial",
    "the next host does not run a loop",
    "host/faults/RuleRunner",
    "this.deps.reportSlow(current, true)",
    ""
  ],
  [
    "holding a room after a loop",
    "the next host does not run a loop",
    "host/faults/RuleRunner",
    "reported.delete(current)",
    "{}"
  ],
  [
    "holding back an opening",
    "nor does it open the room",
    "host/faults/RuleRunner",
    "!verdict.isSeatRefused && this.awaitsPeer(room)",
    "false"
  ],
  [
    "releasing a room",
    "a slow rule that returns releases its room",
    "host/faults/RuleRunner",
    "this.deps.reportSlow(room, false)",
    "{}"
  ],
  [
    "ending a hold",
    "a room does not wait for ever",
    "host/faults/RuleRunner",
    "this.deps.nowMs() >= hold.untilMs",
    "false"
  ],
  [
    "waiting for a fix",
    "a room waits for broken code",
    "host/faults/RuleRunner",
    "this.retries.whileBroken(state)",
    "null"
  ],
  [
    "switching rules together",
    "a room waits until all nodes have switched",
    "host/faults/RuleRunner",
    "\"switching\"",
    "null"
  ],
  [
    "holding seats during a suspension",
    "a suspended room keeps its seats",
    "host/sequencer/Lifecycle",
    "if (state.suspended !== undefined) return null",
    ""
  ],
  [
    "remembering a retry",
    "a process retries a room once",
    "host/faults/RuleRunner",
    "failures.length > 0 && state !== null",
    "false"
  ],
  [
    "comparing revisions after a loop",
    "a loop is not retried under the same rules",
    "host/faults/Retries",
    "suspended.loopsIn !== revisionOf(this.rules)",
    "true"
  ],
  [
    "trusting the host's trial",
    "a follower does not end a room by itself",
    "host/faults/Applier",
    "log?.isTried === true",
    "false"
  ]
]

export const mutants: ReadonlyArray<Mutant<Scenario>> = table.map(([lacks, scenario, file, from, to]) => (
  { lacks, scenario, edits: [edit(`core/${file}.ts`, from, to)], caughtBy: /^broken/ }
))
