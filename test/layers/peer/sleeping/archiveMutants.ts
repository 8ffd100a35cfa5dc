/** Mutants of the stored index, and of the copying that relies on it. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

const traces = "the index drops the accounts of rooms that are gone, despite a crash or a full disk"

export const archiveMutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "checking the index against the directory",
    edits: [
      edit("layers/peer/sleeping/IndexFiles.ts", "unread.delete(entry.file!)", "(unread.delete(entry.file!) || true)")
    ],
    scenario: { name: "the files count, whichever part of a backup is restored" },
    caughtBy: /^index/
  },
  {
    lacks: "reading an indexed file before the journal gives up its room",
    edits: [edit("layers/peer/sleeping/Loading.ts", "journaled.map(SleeperFile.keyOf)", "[]")],
    scenario: { name: "the index does not vouch for the file of a room in the journal" },
    caughtBy: /^damage/
  },
  {
    lacks: "remembering damage in the index",
    edits: [edit("layers/peer/sleeping/IndexFiles.ts", "this.index.damaged.has(entry.room)", "false")],
    scenario: { name: "a room that cannot be read stays listed, until its file is repaired" },
    caughtBy: /^damage/
  },
  {
    lacks: "rewriting the index when a room is gone",
    edits: [edit("layers/peer/sleeping/IndexFiles.ts", "isUrgent && this.present.has(bucket)", "false")],
    scenario: { name: traces },
    caughtBy: /^traces/
  },
  {
    lacks: "rewriting an outdated index after a crash",
    edits: [edit("layers/peer/sleeping/IndexFiles.ts", "entries.length !== all?.length", "false")],
    scenario: { name: traces },
    caughtBy: /^traces/
  },
  {
    lacks: "refusing an old copy for the host's indexed but damaged file",
    edits: [edit("layers/peer/sleeping/Copying.ts", "context.config.quorum && isWhole", "false")],
    scenario: { name: "with a quorum, a host takes no older copy for its damaged file" },
    caughtBy: /^moves/
  },
  {
    lacks: "waiting for another copy of a peer's indexed but damaged file",
    edits: [edit("layers/peer/sleeping/Copying.ts", "!exchange.hosting.hasBegun", "false")],
    scenario: { name: "an old copy does not replace a damaged file of the lower server", mode: "quorum" },
    caughtBy: /^moves/
  },
  {
    lacks: "excusing the stall of a server that copies indexed rooms",
    edits: [edit("layers/network/health/FailureDetectorBeats.ts", "!isStallExpected()", "true")],
    scenario: { name: "a copy that waits for a slow disk is not blamed on the network" },
    caughtBy: /^log/
  }
]
