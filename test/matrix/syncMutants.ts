/** Mutants of the rule that an action or effect is stored durably before anybody learns of it. */
import { type Edit, edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./syncStories.ts"

const [policy, journal] = ["core/journal/Durability.ts", "layers/journal/JournalOver.ts"]
const engine = "layers/runner/RunnerEngine.ts"

const unsynced = (what: string, change: Edit): Mutant<Scenario> => ({
  lacks: `syncing ${what}`,
  edits: [change],
  scenario: { rule: "only events with consequences wait for a sync" },
  caughtBy: new RegExp(`^unsynced: ${what}`)
})

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "syncing an action before it is acknowledged",
    edits: [edit(journal, "isStrict && limits.length > 0", "false")],
    scenario: { way: "Raft", title: "one server is down, one loses power, and the third is cut off" },
    caughtBy: /^lost:/
  },
  {
    lacks: "syncing actions without a majority",
    edits: [edit(journal, "background.written(limits)", "background.written([])")],
    scenario: { way: "servers", title: "all lose power right after a move" },
    caughtBy: /^lost:/
  },
  {
    lacks: "syncing effects without a majority",
    edits: [edit(journal, "background.written(limits)", "background.written([])")],
    scenario: { way: "servers", title: "all lose power right after a tick's effect" },
    caughtBy: /^effect repeated:/
  },
  unsynced(
    "a snapshot",
    edit(
      "core/journal/WriteAhead.ts",
      "if (event === null || before === undefined ||",
      "if (event !== null && before !== undefined &&"
    )
  ),
  unsynced("a tick's effect", edit(policy, "(after.outbox?.count ?? 0) !== (before.outbox?.count ?? 0)", "false")),
  unsynced("a deadline", edit(policy, " || hasFiredDeadline(before, after)", "")),
  unsynced("a skipped epoch", edit(policy, "return skipsEpoch(before, after)", "return false")),
  {
    lacks: "syncing the sleeping rooms that a restart finds",
    edits: [edit("layers/sleeping/Scanning.ts", "all.slice(-unsyncedMax)", "[]")],
    scenario: { rule: "a restart syncs the file of a sleeping room before it removes the previous one" },
    caughtBy: /^lost:/
  },
  {
    lacks: "discounting a follower whose journal has stopped",
    edits: [edit(journal, ": !quorum) return effect", ": true) return effect")],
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
    lacks: "actions that wait for the Raft storage",
    edits: [edit(engine, ".outageMs === 0", ".outageMs < 0")],
    scenario: { way: "Raft runners", title: "all lose power right after a move" },
    caughtBy: /^lost:/
  },
  {
    lacks: "actions that wait for the database in a game with a lifetime",
    edits: [edit(engine, "journalSync === \"actions\"", "false")],
    scenario: { way: "runners", title: "all lose power right after a move in a long match" },
    caughtBy: /^lost:/
  },
  {
    lacks: "storing the actions that a standby takes over",
    edits: [
      edit(
        "layers/runner/HostedRoom.ts",
        "this.usedAtMs = this.hostedAtMs",
        "this.storedUpTo = state.seq\nthis.usedAtMs = this.hostedAtMs"
      )
    ],
    scenario: { way: "runners", title: "a standby takes over a move that is not stored" },
    caughtBy: /^early:/
  },
  {
    lacks: "keeping three voters",
    edits: [edit("core/group/Changes.ts", "voters.length <= votersKept", "false")],
    scenario: { rule: "the third voter is not removed, however long it is absent" },
    caughtBy: /^removed:/
  }
]
