/** Mutants of a backend's calls on servers. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./backendDeletions.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "waiting until a change is safe",
    edits: [
      edit("layers/peer/port/BackendChanges.ts", "yield* untilSafe(parts, hosting, state)", "yield* Effect.void")
    ],
    scenario: { way: "quorum", title: "a host that is cut off acknowledges nothing that is then lost" },
    caughtBy: /^answer/
  },
  {
    lacks: "asking a majority before a read",
    edits: [
      edit(
        "layers/peer/port/DeletionExchange.ts",
        "Effect.sync(() => isMajority(hosting, confirmed))",
        "Effect.succeed(true)"
      )
    ],
    scenario: { way: "quorum", title: "a host that is cut off neither reads nor deletes" },
    caughtBy: /^answers/
  },
  {
    lacks: "comparing deletions before a sync",
    edits: [edit("layers/peer/port/DeletionExchange.ts", "deletions === this.parts.deletions.set.digest", "true")],
    scenario: { way: "quorum", title: "a deleted room does not return with the host that was down" },
    caughtBy: /^(rooms|files)/
  },
  {
    lacks: "completing a deletion after a restart",
    edits: [edit("layers/peer/port/LocalDeletion.ts", "begin(deletions.unswept())", "begin([])")],
    scenario: { way: "peers", title: "a deletion survives a power cut, and reaches the copies of another version" },
    caughtBy: /^(rooms|files)/
  },
  {
    lacks: "rewriting the logs that were set aside",
    edits: [edit("layers/peer/port/Remains.ts", "if (!isAffected) return", "if (true) return")],
    scenario: { way: "peers", title: "a blocked room is deleted from the log that another one shares" },
    caughtBy: /^files/
  }
]
