/** Mutants of the rule that an action or effect is stored durably before anybody learns of it. */
import { type Edit, edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./syncStories.ts"

const [policy, journal] = ["core/room/Durability.ts", "layers/peer/journal/JournalWriter.ts"]
const engine = "layers/server/RunnerEngine.ts"

const unheld = edit(journal, "syncer.written(this.writing)", "syncer.written([])")

const unsynced = (what: string, change: Edit): Mutant<Scenario> => ({
  lacks: `syncing ${what}`,
  edits: [change],
  scenario: { rule: "only events with consequences wait for a sync" },
  caughtBy: new RegExp(`^unsynced: ${what}`)
})

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "syncing an action before it is acknowledged",
    edits: [unheld],
    scenario: { way: "Raft", title: "one server is down, one loses power, and the third is cut off" },
    caughtBy: /^lost:/
  },
  {
    lacks: "syncing actions without a majority",
    edits: [unheld],
    scenario: { way: "peers", title: "all lose power right after a move" },
    caughtBy: /^lost:/
  },
  {
    lacks: "syncing effects without a majority",
    edits: [unheld],
    scenario: { way: "peers", title: "all lose power right after a tick's effect" },
    caughtBy: /^effect repeated:/
  },
  unsynced(
    "a snapshot",
    edit(
      "core/storage/journal/WriteAhead.ts",
      "if (event === null || before === undefined ||",
      "if (event !== null && before !== undefined &&"
    )
  ),
  unsynced("a tick's effect", edit(policy, "(after.outbox?.count ?? 0) !== (before.outbox?.count ?? 0)", "false")),
  unsynced("a deadline", edit(policy, " || hasFiredDeadline(before, after)", "")),
  unsynced("a skipped epoch", edit(policy, "return skipsEpoch(before, after)", "return false")),
  {
    lacks: "syncing the sleeping rooms that a restart finds",
    edits: [edit("layers/peer/sleeping/Scanning.ts", "all.slice(-unsyncedMax)", "[]")],
    scenario: { rule: "a restart syncs the file of a sleeping room before it removes the previous one" },
    caughtBy: /^lost:/
  },
  {
    lacks: "discounting a follower whose journal has stopped",
    edits: [edit(journal, "=== null : this.ifStopped === \"unsaved\"", "=== null : true"), unheld],
    scenario: { way: "Raft", title: "the disks of both followers fill up" },
    caughtBy: /^early:/
  },
  {
    lacks: "discounting a host whose journal has stopped",
    edits: [edit("core/sync/Followers.ts", "this.isStoring() ? tip : 0", "tip")],
    scenario: { way: "Raft", title: "the disks of the host and a follower fill up" },
    caughtBy: /^early:/
  },
  {
    lacks: "waiting for a full disk",
    edits: [edit(journal, "mayPlayUnsaved ? \"unsaved\" : \"waits\"", "\"unsaved\"")],
    scenario: { way: "peers", title: "a server with a full disk is stopped while a move waits" },
    caughtBy: /^early:/
  },
  {
    lacks: "holding a move while the journal tries to resume",
    edits: [
      edit(
        journal,
        "Effect.suspend(() => {\n      syncer.written([...this.writing, ...this.waitingMoves()])",
        "Effect.suspend(() => {"
      )
    ],
    scenario: { way: "peers", title: "a server with a full disk is stopped while a move waits" },
    caughtBy: /^early:/
  },
  {
    lacks: "waiting for a hung disk",
    edits: [edit(journal, "isBehind && sync === \"off\" &&", "isBehind &&")],
    scenario: { way: "peers", title: "the disk of the only server hangs" },
    caughtBy: /^early:/
  },
  {
    lacks: "a new seat that waits for the database",
    edits: [edit(policy, "event._tag !== \"reigned\" && needsSync", "event._tag === \"actions\" && needsSync")],
    scenario: { way: "runners", title: "a new seat waits for the database" },
    caughtBy: /^early:/
  },
  {
    lacks: "actions that wait for the database",
    edits: [edit(engine, "journalSync === \"actions\"", "false")],
    scenario: { way: "runners", title: "all lose power right after a move" },
    caughtBy: /^lost:/
  },
  {
    lacks: "storing the actions that a standby takes over",
    edits: [
      edit(
        "layers/server/rooms/HostedRoom.ts",
        "this.usedAtMs = this.hostedAtMs",
        "this.moves = []\nthis.usedAtMs = this.hostedAtMs"
      )
    ],
    scenario: { way: "runners", title: "a standby takes over a move that is not stored" },
    caughtBy: /^early:/
  },
  {
    lacks: "keeping three voters",
    edits: [edit("core/election/group/Changes.ts", "voters.length <= votersKept", "false")],
    scenario: { rule: "the third voter is not removed, however long it is absent" },
    caughtBy: /^removed:/
  }
]
