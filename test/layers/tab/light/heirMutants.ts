/** Mutants of the rules by which light clients continue a match. Each scenario is named in `heirStories.ts`. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./heirStories.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "a checkpoint soon after an action",
    edits: [edit("layers/tab/CheckpointSender.ts", "changeOf(known.state, event, state)", "\"time\"")],
    scenario: "an abandoned log returns with its heir",
    caughtBy: /^Confirmed notes are lost/
  },
  {
    lacks: "skipping the epochs that a light client has not seen",
    edits: [edit("core/tab/checkpoints/UsedEpochs.ts", " + unseenEpochs", "")],
    scenario: "the replicas change hosts just before they die",
    caughtBy: /is used twice/
  },
  {
    lacks: "the precedence of continued play over an abandoned log",
    edits: [edit("core/replication/ColdStart.ts", "ticks > 0 &&", "false &&")],
    scenario: "an abandoned log returns with its heir",
    caughtBy: /^Confirmed notes are lost|was not told/
  },
  {
    lacks: "the yielding of a pair that was asleep",
    edits: [edit("layers/consensus/election/BullyDriver.ts", "woken.mayBeReplaced()", "false")],
    scenario: "the replicas wake while their clients play on",
    caughtBy: /^Confirmed notes are lost/
  },
  {
    lacks: "counting light clients when a split heals",
    edits: [edit("core/election/bully/Healing.ts", "moment.lightClientsAt?.(node) ?? 0", "0")],
    scenario: "a split heals between equal numbers of replicas",
    caughtBy: /^The larger side has lost/
  }
]
