/** Mutants of the sleeping rooms of servers. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { archiveMutants } from "./archiveMutants.ts"
import type { Scenario } from "./stories.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  ...archiveMutants,
  {
    lacks: "storing a room before it leaves the memory",
    edits: [
      edit(
        "layers/peer/sleeping/Resting.ts",
        "if (latest === undefined || outranks(markOf(game.version, state), latest)) write(state)",
        "if (!writing.has(room)) write(state)"
      )
    ],
    scenario: { name: "a full disk keeps a room in memory until it can be stored" },
    caughtBy: /^storing/
  },
  {
    lacks: "discarding an unfinished file",
    edits: [
      edit(
        "layers/peer/sleeping/Scanning.ts",
        "found === \"torn\" && (before !== undefined || journaled.has(key))",
        "false"
      )
    ],
    scenario: { name: "a crash during a migration loses nothing" },
    caughtBy: /damaged/
  },
  {
    lacks: "preferring a room's file to an older journal",
    edits: [
      edit(
        "layers/peer/sleeping/SleepingRooms.ts",
        "latest === undefined || outranks(mark, latest)",
        "true"
      )
    ],
    scenario: { name: "a room sleeps, and keeps its seats and its deadline across a long downtime" },
    caughtBy: /^sleep/
  },
  {
    lacks: "keeping a sleeping room's name taken",
    edits: [edit("layers/peer/sleeping/Waking.ts", "sleeper?.listing == null && stored.gapIn(room) === null", "true")],
    scenario: { name: "a failed migration harms no room" },
    caughtBy: /^(refusal|moves)/
  },
  {
    lacks: "keeping an absent player's seat for its lifetime",
    edits: [
      edit("core/host/sequencer/Lifecycle.ts", "lifetime !== undefined || isQuickRoom(room) ||", "isQuickRoom(room) ||")
    ],
    scenario: { name: "a room sleeps, and keeps its seats and its deadline across a long downtime" },
    caughtBy: /^refusal/
  },
  {
    lacks: "undoing the rooms that sleep",
    edits: [edit("layers/peer/sleeping/Waking.ts", "wakeUndone(hosting)", "")],
    scenario: { name: "an undo covers the rooms that sleep through it, and keeps those that were opened later" },
    caughtBy: /^moves/
  },
  {
    lacks: "continuing the numbering after a stored end",
    edits: [edit("layers/peer/sleeping/Waking.ts", "rooms.conclude(headOf(sleeper))", "void 0")],
    scenario: { name: "the next room of a name outlives an old copy of the last" },
    caughtBy: /^(log|moves)/
  },
  {
    lacks: "telling the host of spectators",
    edits: [
      edit(
        "layers/peer/sleeping/SleepingRooms.ts",
        "announce(watchers.rooms)",
        "announce([])"
      )
    ],
    scenario: { name: "a spectator at a follower wakes a room and keeps it awake" },
    caughtBy: /^spectators/
  },
  {
    lacks: "sending a room's file to the followers",
    edits: [edit("layers/peer/sleeping/Resting.ts", "copying.changed(room)", "void 0")],
    scenario: { name: "a sleeping room and its deadline survive the host" },
    caughtBy: /^sleep/
  },
  {
    lacks: "comparing sleeping rooms before a sync",
    edits: [
      edit("layers/peer/sleeping/Copying.ts", "exchange.isAdmitted ||= exchange.isInStep", "exchange.isAdmitted = true")
    ],
    scenario: { name: "a new server votes only once it has every room", mode: "quorum" },
    caughtBy: /^members/
  },
  {
    lacks: "fetching a peer's newer files",
    edits: [edit("layers/peer/sleeping/Copying.ts", "return own === undefined || outranks(mark, own)", "return false")],
    scenario: { name: "a server that was down revives no old state" },
    caughtBy: /^(moves|deadlines)/
  },
  {
    lacks: "sending a new server the files that it lacks",
    edits: [edit("layers/peer/sleeping/Copying.ts", "for (const room of lacking) exchange.owe(room)", "")],
    scenario: { name: "servers with empty disks replace all others" },
    caughtBy: /^files/
  },
  {
    lacks: "waiting for a peer that is still copying",
    edits: [
      edit(
        "layers/peer/sleeping/Copying.ts",
        "if (!hosting.running) hosting.sync = { ...hosting.sync, sinceMs: context.nowMs() }",
        ""
      )
    ],
    scenario: { name: "a host that dies while a new server is copying loses nothing" },
    caughtBy: /^(moves|sync)/
  },
  {
    lacks: "remembering the end of a room",
    edits: [
      edit("layers/peer/sleeping/SleepingRooms.ts", "const file = stored.end(mark)", "const file = null as never")
    ],
    scenario: { name: "seats and rooms expire in their sleep" },
    caughtBy: /^files/
  },
  {
    lacks: "waiting for known servers before a deadline",
    edits: [edit("layers/peer/sleeping/Waking.ts", "!known.areAwaited() && ", "")],
    scenario: { name: "a server that was down and returns first waits for the others" },
    caughtBy: /^deadlines/
  },
  {
    lacks: "letting restored rooms sleep while servers are missing",
    edits: [
      edit("layers/peer/sleeping/SleepingRooms.ts", "mayBeStale && wasPlayed(state)", "false && wasPlayed(state)")
    ],
    scenario: { name: "a server that was down and returns first waits for the others" },
    caughtBy: /^deadlines/
  },
  {
    lacks: "preferring a much longer log without a quorum",
    edits: [edit("core/storage/sleep/Marks.ts", "!quorum && isClearlyLonger(older, newer)", "false")],
    scenario: { name: "an old state that a lone server woke yields to the longer log" },
    caughtBy: /^moves/
  },
  {
    lacks: "telling an unrelated room from a successor",
    edits: [edit("core/storage/sleep/Marks.ts", "if (newer.isSuccessor && newer.seq > older.seq)", "if (true)")],
    scenario: { name: "a room that an empty server opened alone never replaces another" },
    caughtBy: /^moves/
  },
  {
    lacks: "handing over only to a server that has every room",
    edits: [edit("layers/peer/ticking/HandingOver.ts", "if (context.sleep?.owes(hosting, to)) return false", "")],
    scenario: { name: "a host hands over only to a server that has every room" },
    caughtBy: /^handover/
  }
]
