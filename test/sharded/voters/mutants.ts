/** The mutants of the rules for founding a cluster and changing its voters. */
import { edit, type Mutant } from "../../mutation/Mutant.ts"
import type { Scenario } from "./play.ts"

const joining = "core/voters/Joining.ts"
const leading = "core/voters/Leading.ts"

const mutant = (lacks: string, scenario: Scenario, caughtBy: RegExp, ...edits: Mutant["edits"]): Mutant<Scenario> => ({
  lacks,
  scenario,
  caughtBy,
  edits
})

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  mutant(
    "an invitation by voter id",
    "one wiped voter",
    /^one vote:/,
    edit(joining, "stays(log.roster, self.id)", "log.roster.some((one) => one.peerId === self.peerId)")
  ),
  mutant(
    "yielding to an existing log",
    "two wiped voters",
    /^one cluster:/,
    edit(joining, "peers.some(({ log }) => log !== null)", "false")
  ),
  mutant(
    "a majority for founding",
    "a lone founder",
    /^one cluster:/,
    edit(joining, "present.length < majority(own.list.length)", "false")
  ),
  mutant(
    "one list for all founders",
    "different lists",
    /^one cluster:/,
    edit(joining, "mayFound(peer) && isSameList(peer.list, own.list)", "mayFound(peer)")
  ),
  mutant(
    "keeping a log with entries",
    "the last disk",
    /^no loss:/,
    edit(
      joining,
      "log.isEmpty && hasFailed(log, situation)",
      "hasFailed(log, { ...situation, own: { ...situation.own, cluster: null } })"
    )
  ),
  mutant(
    "abandoning a failed founding",
    "a failed founding",
    /^settles:/,
    edit(joining, "left.length < majority(origin.founders.length)", "false")
  ),
  mutant("catching up before promotion", "a slow learner", /^available:/, edit(leading, " && hasCaughtUp(id)", "")),
  mutant(
    "keeping a voter until its successor votes",
    "a slow learner",
    /^available:/,
    edit(leading, "enlarged.includes(successor)", "true")
  ),
  mutant(
    "refusing a removal that leaves no majority",
    "a removal while a voter is down",
    /^available:/,
    edit("core/voters/Roster.ts", "hasLiveMajority(remaining, live)", "true")
  ),
  mutant(
    "a live majority in the next configuration",
    "a voter dies during a removal",
    /^available:/,
    edit(leading, " && hasLiveMajority(after, live)", "")
  ),
  mutant(
    "readiness only after promotion",
    "a learner's readiness",
    /^available:/,
    edit("core/voters/Overview.ts", " || (isHeir && hasDisk)", "")
  ),
  mutant(
    "refusing another cluster",
    "another cluster's runner",
    /^one cluster:/,
    edit("layers/cluster/voters/KnownVoters.ts", "this.cluster.id === theirs.id", "true")
  )
]
