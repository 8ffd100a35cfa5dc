/** Mutants of deploys. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./histories.ts"
import type { Title } from "./stories.ts"

const [change, rollout] = ["games/Change.ts", "core/replication/updates/Rollout.ts"]

/** The six rules in docs/architecture/updates.md, in their order. The ledger must catch each of them. */
const rules: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "one history for a name across versions",
    edits: [edit("core/host/RulesId.ts", "Math.min(version, ...Object.keys(migrations).map(Number))", "version")],
    scenario: { way: "peers", kind: "killed" },
    caughtBy: /^lost:/
  },
  {
    lacks: "the migrated state in the entry of a change",
    edits: [edit(change, "lineage }, event),", "lineage }, event), game: old.game,")],
    scenario: { way: "Raft", kind: "stopped" },
    caughtBy: /^mismigrated:/
  },
  {
    lacks: "a state record with every move",
    edits: [edit("core/room/StateRecords.ts", "event._tag !== \"tick\" || hasConsequences(before, after)", "false")],
    scenario: { way: "Raft", kind: "killed" },
    caughtBy: /^lost:/
  },
  {
    lacks: "applying events only with their own rules",
    edits: [edit("core/host/RulesId.ts", " && agree(a.fingerprint, b.fingerprint)", "")],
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
    edits: [edit(rollout, "undoes >= version", "true")],
    scenario: { way: "Raft", kind: "relapse" },
    caughtBy: /^lost:/
  },
  {
    lacks: "restoring the state from before the migration",
    edits: [
      edit(
        change,
        "{ ...upgradeRoom(point, game, null), seats,",
        "{ ...point, game: { ...old.game, $state: { ...old.game.$state, version: game.version } }, seats,"
      )
    ],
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

const regressions: ReadonlyArray<Mutant<Title>> = [
  {
    lacks: "resending a suspended room",
    edits: [
      edit("layers/peer/ticking/Syncing.ts", "sends.push(sendSnapshot(hosting, peer, room, \"lag\"))", "continue")
    ],
    scenario: "a follower that doubts its host still gets a suspended room",
    caughtBy: /^stuck: Ada is not told/
  },
  {
    lacks: "leaving a stopped version's rooms to the oldest running one",
    edits: [edit("layers/server/archive/Alarms.ts", "!versions.inherits(from)", "versions.isRunning(from)")],
    scenario: "a canary leaves the rooms of a stopped version to the one in force",
    caughtBy: /^canary:/
  },
  {
    lacks: "reporting a pending rollback when the room closes",
    edits: [
      edit("browser/client/ConnectedRoom.ts", "output._tag === \"set-back\" ? this.notices.handle(output) : ", "")
    ],
    scenario: "a page that closes just after a rollback reports it",
    caughtBy: /^untold:/
  },
  {
    lacks: "withholding the result of a move that an outdated page has not shown",
    edits: [edit("core/client/session/ActionQueue.ts", "known] = last === undefined", "known] = false")],
    scenario: "an outdated page confirms no move that it has not shown",
    caughtBy: /^confirmed:/
  },
  {
    lacks: "resuming an undo that a later runner asks for",
    edits: [edit("layers/server/deploys/Versions.ts", "number > latest && asking.has(peerId)", "false")],
    scenario: "an undo completes although a runner restarts with the undone version",
    caughtBy: /^stuck:/
  },
  {
    lacks: "adopting the successor of an ended room",
    edits: [edit("layers/peer/ticking/Syncing.ts", "wins || isSuccessor ||", "wins ||")],
    scenario: "a room continues although both sides of a cut have ended its predecessor",
    caughtBy: /^(lost|stuck): Di/
  }
]

export const mutants: ReadonlyArray<Mutant<Scenario | Title>> = [...rules, ...regressions]
