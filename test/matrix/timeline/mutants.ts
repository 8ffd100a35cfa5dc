/** Mutants of a dev node's timelines. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./stories.ts"

const placement = "core/room/Placement.ts"
const rerun: Scenario = "reruns the moves up to the first that is refused"

const mutant = (lacks: string, scenario: Scenario, ...change: Parameters<typeof edit>): Mutant<Scenario> => (
  { lacks, edits: [edit(...change)], scenario, caughtBy: /^position/ }
)

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  mutant(
    "keeping the room's own outbox",
    "delivers no effect twice",
    placement,
    "...room.outbox, leavers",
    "...outbox, leavers"
  ),
  mutant(
    "dropping the answers to undone effects",
    "drops the answer to an undone effect",
    placement,
    "{ ...one, round: undoneRound }",
    "one"
  ),
  mutant(
    "refusing actions during a pause",
    "pauses, steps, acts and skips to the deadline",
    "core/room/Actions.ts",
    "now.paused !== undefined",
    "false"
  ),
  mutant(
    "leaving refused actions out of a rerun",
    rerun,
    "core/diagnosis/timeline/Timeline.ts",
    "withFailed(sum, index)",
    "sum"
  ),
  mutant(
    "stopping a rerun at a refusal",
    rerun,
    "layers/http/inspection/Rerunning.ts",
    "refusalAt(timeline, seq) !== undefined",
    "false"
  )
]
