/** Mutants of the journal and of recovery from it. */
import type { Fault } from "../../../../src/tools/simulation/faults/Fault.ts"
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import { A, at, hangDisk, pause, type Scenario } from "./scenario.ts"

const blackout = (power: boolean): Fault => ({ kind: "blackout", order: [A], power, downMs: 50, apartMs: 0 })

/** The journal writes a checkpoint every 10 s. */
const restartAfterCheckpoint: Scenario = {
  nodes: 1,
  disks: "ack",
  durationMs: 12_000,
  faults: [at(11_500, blackout(false))]
}

const readsOldestFirst = [
  edit("core/storage/journal/Restoring.ts", "for (const file of files) {", "for (const file of files.toReversed()) {"),
  // Keeps the older file, which otherwise exists beside the newer one for only a few milliseconds.
  edit("layers/peer/journal/LogFiles.ts", "Effect.forEach(older,", "Effect.forEach(older.slice(0, -1),")
]

export const journal: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "syncing the journal before an acknowledgement (`ack`)",
    edits: [edit("layers/peer/journal/JournalWriter.ts", "sync === \"ack\" ? log.waitingRooms : ", "")],
    scenario: { nodes: 1, disks: "ack", durationMs: 1_500, faults: [at(1_050, blackout(true))] },
    caughtBy: /^kept:/
  },
  {
    lacks: "showing only states that are in the journal",
    edits: [edit("layers/peer/ticking/ReplicaJournal.ts", "journal.keptUpTo(room)", "Infinity")],
    scenario: {
      nodes: 1,
      disks: "ack",
      durationMs: 1_700,
      faults: [at(1_000, hangDisk(A, 220)), at(1_200, blackout(true))]
    },
    caughtBy: /^kept:/
  },
  {
    lacks: "chained checksums in the journal",
    edits: [
      edit("core/storage/journal/Frames.ts", "chain ^ kind", "kind"),
      // Event numbers are a second guard against a missing write.
      edit("core/storage/journal/Restoring.ts", " && (tail.at(-1) ?? this.log.newestOf(room))?.seq === seq", ""),
      edit("core/storage/journal/Restoring.ts", "state.isTried === true", "false")
    ],
    scenario: {
      nodes: 1,
      disks: "ack",
      durationMs: 2_000,
      faults: [at(1_500, { kind: "lying-disk", slot: A, how: "lost", downMs: 50 })]
    },
    caughtBy: /^kept:/
  },
  {
    lacks: "checkpoints that include the last write",
    edits: [
      edit("core/storage/journal/WriteAhead.ts", "this.rooms.set(to.room, to)", "this.rooms.set(to.room, batch.from)")
    ],
    scenario: restartAfterCheckpoint,
    caughtBy: /^kept:/
  },
  {
    lacks: "reading the newest journal file first, long after a pause and a slow disk",
    edits: readsOldestFirst,
    scenario: {
      ...restartAfterCheckpoint,
      disks: "100ms",
      faults: [at(800, pause(A, 20)), at(1_000, hangDisk(A, 200)), ...restartAfterCheckpoint.faults]
    },
    caughtBy: /^kept:/
  },
  {
    lacks: "reading the newest journal file first",
    edits: readsOldestFirst,
    scenario: restartAfterCheckpoint,
    caughtBy: /^kept:/
  }
]
