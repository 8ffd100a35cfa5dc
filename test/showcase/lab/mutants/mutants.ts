/** Each tutorial chapter's probe fails without the chapter's mechanism, as the solutions to the exercises say. */
import { type Edit, edit, type Mutant } from "../../../mutation/Mutant.ts"
import { mutants as cluster } from "../../../tools/simulation/mutants/mutants.ts"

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
    edit("layers/network/discovery/DiscoveryCore.ts", "carrier.broadcast(builderFor(kind, place))", "{}")
  ]),
  probe(2, "the timeout for OK"),
  probe(2, "the textbook's ELECTION", /not those of the textbook/, [
    edit("core/election/bully/Following.ts", "options.textbook === true", "false")
  ]),
  probe(3, "suspicion of silent peers", /^probe:/, [
    edit("core/election/health/State.ts", "now - heardAt >= patience.ms + slackMs", "false"),
    edit("core/election/health/State.ts", "now - echoedAt >= (patience.ms + slackMs) * deafFactor", "false")
  ]),
  probe(4, "adopting the newest log"),
  probe(5, "fencing", /older (epoch|reign)/),
  probe(6, "input deduplication", /exactly once/),
  probe(7, "majorities", /input \d+ of [DE].* was acknowledged but is not in/, anyMajority),
  probe(8, "majorities", /^probe:/, anyMajority),
  probe(8, "one vote per term", /voted twice/, [
    edit("core/raft/Election.ts", "core.vote === null || core.vote === from", "core.term > 0")
  ]),
  probe(9, "waiting for a majority before committing", /wrong time|never reached/, [
    edit(
      "core/raft/Leader.ts",
      "reached(log.configuration, (voter) => core.progress.get(voter)?.match ?? 0)",
      "core.writes.lastIndex"
    )
  ]),
  probe(10, "committing only entries of the current term", /older term/, [
    edit("core/raft/Leader.ts", " || log.term(index) !== core.term) return", ") return")
  ]),
  probe(11, "prediction", /^probe:/, [
    edit(
      "core/client/prediction/Prediction.ts",
      "if (this.base === null || this.current === null) return null",
      "return null"
    )
  ]),
  probe(12, "showing only states that a peer holds", /failover took|promise|Broken/),
  probe(13, "input deduplication", /exactly once/),
  { ...probe(13, "loss notices", /Broken/), scenario: { chapter: 13, withSeeds: true } },
  { ...probe(13, "fencing", /older epoch/), scenario: { chapter: 13, withSeeds: true } }
]
