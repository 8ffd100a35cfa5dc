/** Mutants of the rules for durable servers. The seeded histories must catch each of them. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./servers/histories.ts"

const meeting = "layers/consensus/group/GroupLeading.ts"
const state = "layers/consensus/group/GroupState.ts"
const noMajority = edit("core/election/group/Listed.ts", "Math.max(0, majority(total) - (total - absent.length))", "0")

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "a majority for founding",
    edits: [noMajority],
    scenario: { kind: "founding" },
    caughtBy: /^two clusters:/
  },
  {
    lacks: "a wiped server's wait for its peers",
    edits: [edit(state, "this.links.listed()", "[]")],
    scenario: { kind: "damage" },
    caughtBy: /^lost:/
  },
  {
    lacks: "keeping a cluster that has play",
    edits: [edit(state, "this.isDurable || [...this.peers", "false && [...this.peers")],
    scenario: { kind: "damage" },
    caughtBy: /^lost:/
  },
  {
    lacks: "pausing before a cluster yields",
    edits: [edit(meeting, "if (state.protectsPlay) return yieldTo(", "if (false) return yieldTo(")],
    scenario: { kind: "damage" },
    caughtBy: /^lost: visitor/
  },
  {
    lacks: "keeping a stopped server's vote",
    edits: [
      edit("layers/consensus/group/GroupLeading.ts", "peers.known.get(member)?.isDurable ?? state.isDurable", "false")
    ],
    scenario: { kind: "damage" },
    caughtBy: /^(lost|stuck):/
  },
  {
    lacks: "syncing a move before it is acknowledged",
    edits: [
      edit("layers/peer/journal/JournalWriter.ts", "syncer.written(this.writing)", "syncer.written([])")
    ],
    scenario: { kind: "damage" },
    caughtBy: /^lost:/
  },
  {
    lacks: "removing the voter that a newcomer replaces",
    edits: [edit("core/election/group/Roster.ts", "isDecided || voter === undefined", "true")],
    scenario: { kind: "damage" },
    caughtBy: /^stuck:/
  }
]
