/** Mutants of the reports of undone play, and of the copies that are kept. */
import { edit, type Mutant } from "../mutation/Mutant.ts"
import type { Scenario } from "./absences.ts"

const positions = "core/client/session/Positions.ts"
const recovery = "a minority is recovered without her move"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "comparing a stored position",
    edits: [edit(positions, "divergedTicks(played, view)", "null")],
    scenario: { way: "peers", title: "her side of a split loses" },
    caughtBy: /^notices: 0/
  },
  {
    lacks: "allowing for a room that may have expired",
    edits: [edit(positions, "isRelated || !played.mayBeGone", "true")],
    scenario: { way: "LAN", title: "her room expires" },
    caughtBy: /^notices: 1/
  },
  {
    lacks: "withholding a first view that is behind",
    edits: [edit("core/client/session/Views.ts", "isBehind?.(view)", "false")],
    scenario: { way: "committed", title: "all nodes restart, hers first" },
    caughtBy: /^stale/
  },
  {
    lacks: "keeping a replaced Raft log",
    edits: [edit("layers/peer/committed/MatchStorage.ts", "names.length > 0", "false")],
    scenario: { way: "committed", title: recovery },
    caughtBy: /^kept: 0/
  },
  {
    lacks: "keeping the rooms of a deposed runner",
    edits: [edit("layers/server/rooms/Shards.ts", "this.onDeposed(shown)", "{}")],
    scenario: { way: "runners", title: "runners that were cut off return with her move" },
    caughtBy: /^kept: 0/
  },
  {
    lacks: "checking the claim that nothing was lost",
    edits: [edit("layers/peer/ticking/ReplicaFolding.ts", "{ ...change, nothingLost }", "change")],
    scenario: { way: "peers", title: "her side of a split loses" },
    caughtBy: /^claim/
  }
]
