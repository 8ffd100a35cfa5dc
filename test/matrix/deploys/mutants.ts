/** Mutants of the six rules in docs/architecture/updates.md, in their order. The ledger must catch each of them. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./histories.ts"

const [change, rollout] = ["games/Change.ts", "core/updates/Rollout.ts"]

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "one history for a name across versions",
    edits: [edit("core/updates/RulesId.ts", "Math.min(version, ...Object.keys(migrations).map(Number))", "version")],
    scenario: { way: "servers", kind: "killed" },
    caughtBy: /^lost:/
  },
  {
    lacks: "the migrated state in the entry of a change",
    edits: [edit(change, "...reigned(state, event),", "...reigned(state, event), game: old.game,")],
    scenario: { way: "Raft", kind: "stopped" },
    caughtBy: /^mismigrated:/
  },
  {
    lacks: "a state record with every move",
    edits: [edit("core/updates/StateRecords.ts", "event._tag !== \"tick\" || hasConsequences(before, after)", "false")],
    scenario: { way: "Raft", kind: "killed" },
    caughtBy: /^lost:/
  },
  {
    lacks: "applying events only with their own rules",
    edits: [edit("core/updates/RulesId.ts", " && agree(a.fingerprint, b.fingerprint)", "")],
    scenario: { way: "LAN", kind: "edited" },
    caughtBy: /^reapplied:/
  },
  {
    lacks: "keeping the rules in force",
    edits: [edit(rollout, "if (chosen !== undefined) return chosen", "")],
    scenario: { way: "Raft", kind: "canary" },
    caughtBy: /^canary:/
  },
  {
    lacks: "the operator's request for an undo",
    edits: [edit(rollout, "isComplete || reachable", "true || reachable")],
    scenario: { way: "Raft", kind: "relapse" },
    caughtBy: /^lost:/
  },
  {
    lacks: "restoring the state from before the migration",
    edits: [edit(change, "{ ...point, seats,", "{ ...point, game: { ...old.game, version: game.version }, seats,")],
    scenario: { way: "Raft", kind: "undo" },
    caughtBy: /^not undone:/
  },
  {
    lacks: "keeping a room that cannot be migrated",
    edits: [edit(change, "isUnused(old) ? aside", "true ? aside")],
    scenario: { way: "Raft", kind: "failing" },
    caughtBy: /^lost: Cy/
  }
]
