/** Mutants of the rules that connect the rooms' logs to the Raft group. `rules.ts` has their scenarios. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Rule } from "./scenario.ts"

const membership = (from: string) => [edit("core/election/group/Electing.ts", from, "true")]

export const majority: ReadonlyArray<Mutant<Rule>> = [
  {
    lacks: "changing one member at a time",
    edits: membership("joining.length + leaving.length === 1"),
    scenario: { rule: "changes" },
    caughtBy: /^majority: .*disjoint/
  },
  {
    lacks: "waiting until the previous change of members is on a majority",
    edits: membership("members.filter((id) => holders.has(id)).length >= majority(members.length)"),
    scenario: { rule: "changes" },
    caughtBy: /^majority: .*no holder/
  },
  {
    lacks: "giving a vote only to a node that holds the log",
    edits: membership("joining.every((id) => holders.has(id))"),
    scenario: { rule: "changes" },
    caughtBy: /^majority: .*without the log/
  },
  {
    lacks: "a sync with a majority",
    edits: [edit("core/sync/Sync.ts", "!heardEnough(now)", "false")],
    scenario: { rule: "sync" },
    caughtBy: /^majority: .*no other member/
  },
  {
    lacks: "asking the last removed member when half of the logs are lost",
    edits: [edit("core/sync/Sync.ts", "2 * intact.length === members.length", "false")],
    scenario: { rule: "removal" },
    caughtBy: /^majority: .*only the removed member/
  },
  {
    lacks: "a sync with a majority after a handover",
    edits: [edit("core/sync/Sync.ts", "input.whole && state.quorum === null", "input.whole")],
    scenario: { rule: "handover" },
    caughtBy: /^majority: .*no other member/
  },
  {
    lacks: "never resuming an epoch that was offered",
    edits: [
      edit("core/election/group/Electing.ts", "this.handing !== null || this.wants.again", "this.handing !== null")
    ],
    scenario: { rule: "offer" },
    caughtBy: /^majority: .*has offered/
  },
  {
    lacks: "refusing a new group whose members come from an older log",
    edits: [edit("core/election/group/Regrouping.ts", "compareLogs(theirs, own!) >= 0", "true")],
    scenario: { rule: "invitation" },
    caughtBy: /^majority: .*outdated/
  },
  {
    lacks: "waiting for the stored members after a restart without a Raft log",
    edits: [edit("layers/consensus/group/GroupFollowing.ts", "stake !== undefined", "false")],
    scenario: { rule: "restart" },
    caughtBy: /^majority: .*alone/
  }
]
