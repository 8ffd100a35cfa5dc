/** The mutants of upgrades and sleeping rooms on runners. */
import type { Script, ScriptedFault } from "../../../../src/tools/simulation/sharded/Script.ts"
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { backendStories } from "../backend.ts"
import type { histories } from "../histories.ts"
import type { twins } from "../twins.ts"

const deploy = (machine: number, atMs: number, forMs = 0): ScriptedFault => ({
  kind: "deploy",
  machine,
  version: 2,
  atMs,
  forMs
})

const script = (runners: number, faults: ReadonlyArray<ScriptedFault>, more: Partial<Script> = {}): Script => ({
  hasVersions: true,
  startsMs: Array.from({ length: runners }, () => 0),
  rooms: 1,
  journalSync: 500,
  settlesWithinMs: 10_000,
  faults,
  ...more
})

/** Runner 1 and the second gateway get version 2, whose player brings the room over. Then the others follow. */
const pulled = (...faults: ReadonlyArray<ScriptedFault>): Script =>
  script(2, [deploy(1, 500), deploy(3, 4_000), ...faults, deploy(0, 12_000), deploy(2, 12_000)], { gateways: 2 })

type Title = keyof typeof histories | keyof typeof backendStories | keyof typeof twins
export type Scenario = Script | Title

export const inStory = (lacks: string, scenario: Title, ...edits: Mutant["edits"]): Mutant<Scenario> => (
  { lacks, edits, scenario, caughtBy: /^one history:/ }
)

const ofServer = (file: string, from: string, to: string) => edit(`layers/server/${file}.ts`, from, to)

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  inStory(
    "a state record with each action",
    "the next version continues after a crash of all runners",
    ofServer("rooms/RoomJournal", "needsRecord(before, event, state)", "false")
  ),
  inStory(
    "a state record every second",
    "edited rules drop the last second of ticks rather than apply them",
    ofServer("rooms/RoomJournal", "|| isLagging", "")
  ),
  inStory(
    "leaving stored ticks to their own rules",
    "edited rules drop the last second of ticks rather than apply them",
    ofServer("deploys/Namesakes", " && mayRun(writer === game ? rules : rulesOf(writer), state)", "")
  ),
  inStory(
    "a second search for a new name",
    "two pools that are asked for a new name at once open one room",
    ofServer("rooms/Waking", "const winner = yield* fetch(shard, room)", `const winner = { _tag: "ready", state }`)
  ),
  inStory(
    "records for peers with edited rules",
    "standbys and gateways with edited rules follow, and take over in both directions",
    ofServer("rooms/Replication", "this.withOtherRules.add(peer)", "return false"),
    edit("core/cluster/RecordStream.ts", "  logs.every(", "  true || logs.every(")
  ),
  inStory(
    "storing a room that fails at a takeover",
    "a room that edited rules reject at a takeover keeps its latest move",
    ofServer("rooms/Shards", "this.unstored.set(", "void (")
  ),
  inStory(
    "searching newer versions for a name",
    "a withdrawn canary keeps its rooms",
    ofServer("deploys/Namesakes", "|| isRelated(own, originOf(state)!)", "")
  ),
  inStory(
    "undoing the rooms that sleep",
    "an undo covers ended, sleeping and later rooms, and the same version can follow it",
    ofServer("archive/StoredRoomSweep", "isUndo ? takeBack : keep", "keep")
  ),
  inStory(
    "refusing the events of an earlier release",
    "an earlier release's events wait for their rules, and its migration can be undone",
    ofServer("deploys/Namesakes", "problem: gap }", "problem: null }")
  ),
  inStory(
    "storing a backend's change before its answer",
    "a command is not acknowledged before the storage has it",
    ofServer("backend/Confirmations", "() => room.journal.kept >= seq", "() => true")
  ),
  inStory(
    "checking the owner before a backend's read",
    "a deposed owner answers no read",
    ofServer("backend/PortAnswers", "yield* Confirmations.stillOwned(shards, storing, hosted)", "void 0")
  ),
  inStory(
    "waiting for the standby before a backend's deletion",
    "a deleted room does not return from its standby",
    ofServer("backend/RoomDeletion", "yield* transfers.awaitStandby(shard)", "void 0")
  ),
  inStory(
    "telling a gateway of a backend's deletion",
    "a gateway that has missed a deletion does not reopen the room",
    ofServer("rooms/Waking", "isTombstone(end)", "false")
  ),
  inStory(
    "the record of a backend's deletion",
    "undone play is deleted with its room, and is not kept if it arrives later",
    ofServer("rooms/UndoneRows", "Tombstones.covers(deletions, state)", "false")
  ),
  inStory(
    "sparing other matches in a backend's erasure",
    "an expired room is restored, or erased without the match that has its name",
    ofServer("backend/RoomDeletion", "account === undefined ?", "true ?")
  ),
  inStory(
    "treating a backend's new room as a claim",
    "two versions that create a room at once open one",
    ofServer("deploys/Namesakes", "|| isJustCreated(state!)", "")
  ),
  {
    lacks: "waiting for the standby before a seal is stored",
    edits: [edit("layers/server/rooms/HostedRoom.ts", "shard.isReplicated(state.room)", "true")],
    // The standby never hears of the seal, and takes over a room that version 2 has opened.
    scenario: script(3, [
      deploy(2, 500),
      { kind: "stuck", from: 0, to: 1, atMs: 6_000, forMs: 2_000 },
      deploy(4, 5_000, 900),
      { kind: "kill", runner: 0, atMs: 6_700, forMs: 500 },
      ...[0, 1, 3].map((machine) => deploy(machine, 12_000))
    ], { gateways: 2, rooms: 8 }),
    caughtBy: /^one version:/
  },
  {
    lacks: "the mark of a room that has moved",
    edits: [
      edit("layers/server/rooms/RoomJournal.ts", "rows.at(-1)?.epoch === movedEpoch", "false"),
      edit(
        "core/cluster/JournalRules.ts",
        "markMoved(tables, from, room, last.shard)\n  tables.unlist",
        "tables.unlist"
      )
    ],
    // The rows that a room leaves behind then count as a second room of its name.
    scenario: pulled(deploy(1, 7_000, 4_000)),
    caughtBy: /^nothing lost: history set aside/
  },
  {
    lacks: "keeping the seats in a migration",
    edits: [edit("games/Migrate.ts", "migrated: { from, seq },", "migrated: { from, seq }, ...{ seats: [] },")],
    scenario: pulled(),
    caughtBy: /^nothing lost: .* other seats/
  },
  {
    lacks: "waking a room for its deadline",
    edits: [edit("layers/server/archive/Alarms.ts", "yield* wakeDue(group)", "void 0")],
    scenario: script(1, [{ kind: "no-storage", side: [0], atMs: 25_000, forMs: 10 }]),
    caughtBy: /^deadlines fire:/
  },
  {
    lacks: "removing a timer that fires",
    edits: [
      edit("core/room/RoomTime.ts", "withResult(withTime(state, { deadlineMs: null }),", "withResult(state,"),
      edit("games/form/Transitions.ts", "timers.delete(timer.name, timer.key)", "")
    ],
    scenario: script(1, [{ kind: "no-storage", side: [0], atMs: 15_000, forMs: 10 }]),
    caughtBy: /^deadline once:/
  }
]
