/** The mutants of the Raft core. Each lacks one rule, and is caught by the oracle of the Raft simulation. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import * as Scripts from "./scripts.ts"

const mutant = (
  lacks: string,
  [file, from, to]: readonly [string, string, string],
  scenario: Scripts.Script,
  promise: string
): Mutant<Scripts.Script> => ({
  lacks,
  edits: [edit(`core/raft/${file}`, from, to)],
  scenario,
  caughtBy: new RegExp(`^${promise}:`)
})

const elections = [
  mutant(
    "restoring the vote after a restart",
    ["Core.ts", "this.vote = stored.hardState.vote", "this.vote = null"],
    Scripts.twoCandidates(""),
    "one vote per term"
  ),
  mutant(
    "storing a vote before sending it",
    [
      "Election.ts",
      "{ _tag: \"vote-answer\", term: core.term, granted }, \"all\")",
      "{ _tag: \"vote-answer\", term: core.term, granted }, \"nothing\")"
    ],
    Scripts.twoCandidates("b"),
    "one vote per term"
  ),
  mutant(
    "storing a candidate's term before it requests votes",
    ["Election.ts", "core.role === \"pre-candidate\" ? \"nothing\" : \"all\"", "\"nothing\""],
    Scripts.candidateForgetsItsTerm,
    "one vote per term"
  ),
  mutant(
    "one vote per term",
    ["Election.ts", "core.vote === null || core.vote === from", "core.term > 0"],
    Scripts.twoCandidates(""),
    "one vote per term"
  ),
  mutant(
    "the election restriction (5.4.1)",
    ["Log.ts", "return lastTerm > this.lastTerm || (", "return lastTerm >= 0 || ("],
    Scripts.staleCandidate,
    "leader completeness"
  ),
  mutant(
    "pre-votes",
    ["Election.ts", "core.role = \"pre-candidate\"", "if (core.term >= 0) return campaign(core, false)"],
    Scripts.healthyCluster,
    "who comes back disturbs nobody"
  ),
  mutant(
    "leader stickiness",
    [
      "Election.ts",
      "core.leader !== null && core.electionElapsed < core.options.electionTicks",
      "core.leader !== null && core.electionElapsed < 0"
    ],
    Scripts.healthyCluster,
    "who comes back disturbs nobody"
  ),
  mutant(
    "letting a removed voter campaign while its log is needed",
    [
      "Log.ts",
      "return this.configurationIndex > commit && before",
      "return this.configurationIndex < commit && before"
    ],
    Scripts.removedLeaderRestarts,
    "without faults the cluster goes on"
  ),
  mutant(
    "the leader's quorum check",
    ["Leader.ts", "if (isCutOff(core)) return", "if (isCutOff(core) && core.term < 0) return"],
    Scripts.healthyCluster,
    "who reaches nobody does not lead"
  )
]

const replication = [
  mutant(
    "committing only entries of the current term (5.4.2)",
    ["Leader.ts", " || log.term(index) !== core.term) return", ") return"],
    Scripts.figure8,
    "leader completeness"
  ),
  mutant(
    "strict majorities",
    ["Quorum.ts", "Math.floor(voters / 2) + 1", "Math.max(1, Math.floor(voters / 2))"],
    Scripts.isolatedCandidates,
    "election safety"
  ),
  mutant(
    "storing entries before a follower acknowledges them",
    [
      "Follower.ts",
      "{ _tag: \"append-accepted\", term: core.term, match }, \"all\")",
      "{ _tag: \"append-accepted\", term: core.term, match }, \"nothing\")"
    ],
    Scripts.slowFollower("b"),
    "what is committed is on a majority's disks"
  ),
  mutant(
    "storing entries before a leader counts itself",
    ["Leader.ts", "Math.max(own.match, core.writes.lastIndex)", "core.log.lastIndex"],
    Scripts.slowLeader,
    "what is committed is on a majority's disks"
  ),
  mutant(
    "storing entries before applying them",
    ["Raft.ts", "Math.min(core.commit, core.writes.lastIndex)", "core.commit"],
    Scripts.slowFollower("bc"),
    "what is applied is on the node's own disk"
  ),
  mutant(
    "discounting pending writes after a truncation",
    ["Writes.ts", "write.lastIndex = Math.min(write.lastIndex, index)", "write.lastIndex += 0"],
    Scripts.truncationDuringWrite,
    "what is applied is on the node's own disk"
  ),
  mutant(
    "log matching",
    ["Follower.ts", "if (!log.matches(prevIndex, prevTerm)) {", "if (prevIndex > log.lastIndex) {"],
    Scripts.appendAfterStaleEntry,
    "(log matching|state machine safety)"
  ),
  mutant(
    "keeping later entries when an append is late",
    ["Follower.ts", "while (same < entries.length && log", "while (same < 0 && log"],
    Scripts.lateAppend,
    "leader completeness"
  ),
  mutant(
    "limiting a heartbeat's commit index to the match index",
    ["Leader.ts", "Math.min(core.commit, progress.match)", "core.commit"],
    Scripts.heartbeatAfterStaleEntry,
    "state machine safety"
  ),
  mutant(
    "limiting an append's commit index to its last entry",
    ["Follower.ts", "core.commitTo(Math.min(commit, last))", "core.commitTo(Math.min(commit, log.lastIndex))"],
    Scripts.appendBeforeStaleEntry,
    "state machine safety"
  ),
  mutant(
    "resending lost appends",
    [
      "Leader.ts",
      "if (progress.mode === \"probe\" || progress.match < core.log.lastIndex) progress.due = true",
      "if (progress.match < 0) progress.due = true"
    ],
    Scripts.lostAppend,
    "without faults the cluster goes on"
  )
]

const jointChange = Scripts.twoNewVoters((stage) => stage.change("a", ["+d", "+e"], "enter-joint"))

const membership = [
  mutant(
    "committing an entry of the leader's term before a change of voters",
    ["Raft.ts", "if (!Leader.isEstablished(core)) return", "if (!Leader.isEstablished(core) && core.term < 0) return"],
    Scripts.competingChanges,
    "leader completeness"
  ),
  mutant(
    "one change at a time",
    ["Raft.ts", "if (core.log.configurationIndex > core.commit) return", "if (core.log.configurationIndex < 0) return"],
    Scripts.twoNewVoters((stage) => ["+d", "+e"].forEach((one) => stage.change("a", [one]))),
    "leader completeness"
  ),
  mutant(
    "one voter per simple change",
    ["ConfigurationChange.ts", "differ(before, after) > 1 ?", "differ(before, after) > 9 ?"],
    Scripts.twoNewVoters((stage) => stage.change("a", ["+d", "+e"])),
    "leader completeness"
  ),
  mutant(
    "both majorities for a commit in a joint configuration",
    [
      "Quorum.ts",
      "Math.min(reachedBy(voters, numberOf), reachedBy(outgoing, numberOf))",
      "outgoing.length < 0 ? 0 : reachedBy(voters, numberOf)"
    ],
    jointChange,
    "leader completeness"
  ),
  mutant(
    "both majorities for an election in a joint configuration",
    [
      "Quorum.ts",
      "const theirs = voteAmong(outgoing, voteOf)",
      "const theirs = outgoing.length < 0 ? voteAmong(outgoing, voteOf) : ours"
    ],
    jointChange,
    "election safety"
  ),
  mutant(
    "using a configuration as soon as it is in the log",
    [
      "Log.ts",
      "return this.configurations[this.configurations.length - 1]!.configuration\n  }",
      "return this.configurations[Math.max(0, this.configurations.length - 2)]!.configuration\n  }"
    ],
    Scripts.successiveRemovals,
    "election safety"
  ),
  mutant(
    "dropping a configuration with its truncated entry",
    ["Log.ts", "while (this.configurationIndex > index) this.configurations.pop()", ""],
    Scripts.overwrittenChange(false),
    "leader completeness"
  ),
  mutant(
    "storing the committed configuration in a snapshot",
    ["Log.ts", "const configuration = this.configurationAt(index)", "const configuration = this.configuration"],
    Scripts.overwrittenChange(true),
    "leader completeness"
  ),
  mutant(
    "a removed leader stepping down",
    [
      "Leader.ts",
      "log.configurationIndex <= commit && !isVoter(",
      "log.configurationIndex <= commit && commit < 0 && !isVoter("
    ],
    Scripts.leaderRemovesItself,
    "who was taken out does not lead"
  )
]

const reads = [
  mutant(
    "confirming a read with a majority",
    ["Reads.ts", "if (round < this.newest) return", "if (round < 0) return"],
    Scripts.readAtDeposedLeader,
    "reads are linearizable"
  ),
  mutant(
    "committing an entry of the leader's term before a read",
    [
      "Leader.ts",
      "if (!isEstablished(core) || !core.reads.begin(core.commit)) return",
      "if (!core.reads.begin(core.commit)) return"
    ],
    Scripts.readAtNewLeader,
    "reads are linearizable"
  ),
  mutant(
    "a new confirmation round for later reads",
    [
      "Reads.ts",
      "    this.waiting.push(read)",
      "    if (this.isUnderWay) this.asked = [...this.asked, read]\n    else this.waiting.push(read)"
    ],
    Scripts.readDuringRound,
    "reads are linearizable"
  )
]

export const mutants = [...elections, ...replication, ...membership, ...reads]
