/** Each tutorial chapter's probe fails without the chapter's mechanism, as the solutions to the exercises say. */
import { type Edit, edit, type Mutant } from "../../mutation/Mutant.ts"
import { mutants as cluster } from "../../simulation/mutants/mutants.ts"

export interface Probe {
  readonly chapter: number
  /** Runs the chapter's first scenario with many seeds instead, like `lab:probe --seeds`. */
  readonly withSeeds?: true
}

const editsOf = (lacks: string): ReadonlyArray<Edit> => cluster.find((mutant) => mutant.lacks === lacks)!.edits

const probe = (chapter: number, lacks: string, caughtBy = /^probe:/, edits = editsOf(lacks)): Mutant<Probe> => ({
  lacks: `${lacks} (chapter ${chapter})`,
  edits,
  scenario: { chapter },
  caughtBy
})

const anyMajority = [edit("core/raft/Quorum.ts", "Math.floor(voters / 2) + 1", "1")]

export const mutants: ReadonlyArray<Mutant<Probe>> = [
  probe(1, "announcements", /^probe:/, [
    edit("layers/discovery/DiscoveryCore.ts", "carrier.broadcast(builderFor(kind, place))", "{}")
  ]),
  probe(2, "the timeout for OK"),
  probe(3, "suspicion of silent peers", /^probe:/, [
    edit("core/health/State.ts", "now - heardAt >= patience.ms", "false"),
    edit("core/health/State.ts", "now - echoedAt >= patience.ms * deafFactor", "false")
  ]),
  probe(4, "adopting the newest log"),
  probe(5, "fencing", /older (epoch|reign)/),
  probe(6, "input deduplication", /exactly once/),
  probe(7, "majorities", /The minority plays/, anyMajority),
  probe(8, "majorities", /^probe:/, anyMajority),
  probe(9, "prediction", /^probe:/, [
    edit("core/Prediction.ts", "if (this.base === null || this.current === null) return null", "return null")
  ]),
  probe(10, "loss notices", /Broken/),
  { ...probe(10, "fencing", /older epoch/), scenario: { chapter: 10, withSeeds: true } }
]
