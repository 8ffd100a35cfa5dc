/** The mutants of the rules for founding a cluster and changing its voters. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./play.ts"

const joining = "core/cluster/voters/Joining.ts"
const leading = "core/cluster/voters/Leading.ts"

const known = "layers/cluster/voters/KnownVoters.ts"
const life = "layers/cluster/voters/VoterLife.ts"
const recovery = "layers/cluster/voters/VoterLife.ts"

const wiping = "each voter loses its disk in turn"
const recovering = "two voters lose their disks, and the third is recovered"
const growing = "an operator grows a cluster, replaces its leader and removes a dead voter"
const stalling = "a successor's disk stalls, and the operator cancels the replacement"
const moving = "a majority founds the cluster, a late voter joins it, moves, and is copied"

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
    recovering,
    /^one cluster:/,
    edit(joining, "peers.some(({ log }) => log !== null)", "false"),
    edit(known, "if (hasLog) this.cluster ??=", "if (false) this.cluster ??=")
  ),
  mutant(
    "waiting for a listed runner that is starting",
    "two voters lose their disks, and the third is slow to read its own",
    /^one cluster:/,
    edit(joining, "if (situation.meetsStartingRunner) return null", "")
  ),
  mutant(
    "a majority for founding",
    moving,
    /^one cluster:/,
    edit(joining, "present.length < majority(own.list.length)", "false")
  ),
  mutant(
    "one list for all founders",
    "founders have different lists",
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
  mutant("catching up before promotion", stalling, /^available:/, edit(leading, " && hasCaughtUp(id)", "")),
  mutant(
    "keeping a voter until its successor votes",
    stalling,
    /^available:/,
    edit(leading, "enlarged.includes(successor)", "true")
  ),
  mutant(
    "refusing a removal that leaves no majority",
    growing,
    /^available:/,
    edit("core/cluster/voters/Roster.ts", "hasLiveMajority(remaining, live)", "true")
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
    edit("core/cluster/voters/Overview.ts", " || (isHeir && hasDisk)", "")
  ),
  mutant(
    "refusing another cluster",
    "separately founded clusters meet",
    /^one cluster:/,
    edit(known, "this.cluster.id === theirs.id", "true"),
    edit("layers/cluster/voters/Presences.ts", "theirs.id === cluster.id", "true")
  ),
  mutant("replacing a wiped voter", wiping, /^settles:/, edit(leading, "heir !== undefined &&", "false &&")),
  mutant(
    "following a moved voter",
    moving,
    /^settles:/,
    edit(leading, "hasMoved(entry, found)", "false")
  ),
  mutant("stopping a copy of a voter", moving, /^one vote:/, edit(life, "if (original && ", "if (false && ")),
  mutant(
    "a complete list for founding",
    "a listed name does not resolve",
    /^one cluster:/,
    edit(life, "list.unresolved.length > 0 ? [] :", "false ? [] :"),
    edit(life, "if (list.unresolved.length > 0) startedMs = nowMs()", "")
  ),
  mutant(
    "an address of its own for each listed name",
    "names resolve late and wrongly, and a wiped voter returns at another address",
    /^one cluster:/,
    edit(
      "core/cluster/voters/Listed.ts",
      "unresolved.push(entry.listedAs!)",
      "void (peerId === null && unresolved.push(''))"
    )
  ),
  mutant(
    "telling a living twin from a crashed predecessor",
    "a living twin is refused",
    /^one owner:/,
    edit("core/cluster/Membership.ts", "member === undefined ? unheard : [...unheard, member]", "unheard")
  ),
  mutant(
    "time for a twin to reconnect to the database",
    "a twin is first to reach the database after an outage",
    /^one owner:/,
    edit("core/cluster/Membership.ts", "nowMs - this.readFailedAtMs >= reconnectWithinMs", "true")
  ),
  mutant(
    "the outage allowance of a twin that has answered",
    "a runner loses the database after answering its twin",
    /^one owner:/,
    edit("core/cluster/Membership.ts", "this.answers === 0 && ", "")
  ),
  mutant(
    "a new id for a recovered cluster",
    recovering,
    /^one cluster:/,
    edit(recovery, "{ ...next, founders", "{ ...origin, founders")
  ),
  mutant("naming the cluster to recover", recovering, /^no loss:/, edit(recovery, "!isWanted(origin.id)", "false")),
  mutant("recovering only once", recovering, /^settles:/, edit(recovery, "isWanted(origin.recovers)", "false")),
  mutant(
    "stopping when the cluster is superseded",
    recovering,
    /^settles: a runner keeps/,
    edit("layers/cluster/voters/Presences.ts", "return isSuperseded ?", "return false ?")
  )
]
