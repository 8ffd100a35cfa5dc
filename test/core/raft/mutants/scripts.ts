/** The situations that Raft's rules exist for, played step by step. */
import type { Message } from "../../../../src/core/raft/Message.ts"
import type { PeerId } from "../../../../src/protocol/Ids.ts"
import type { Layout } from "../simulation/Schedule.ts"
import type { Stage } from "./Stage.ts"

export interface Script extends Layout {
  readonly steps: (stage: Stage) => void
}

const script = (steps: Script["steps"], voters = 3, nodes = voters): Script => ({ nodes, voters, steps })

/** Starts with "a" as the established leader of all voters. */
const ledByA = (steps: Script["steps"], voters = 3, nodes = voters): Script =>
  script(
    (stage) => {
      stage.lead("a", "bcde".slice(0, voters - 1))
      steps(stage)
    },
    voters,
    nodes
  )

const isHeartbeat = ({ _tag }: Message): boolean => _tag.startsWith("heartbeat")

/** Lets entries through, but not the news that anything after the first entry is committed. */
const hidesCommit = (message: Message): boolean => !("commit" in message) || message.commit <= 1

// Elections

/**
 * Leaves everything to the recovery checks, which isolate a follower and then the leader. The extra tick shifts the
 * heartbeats, so that a returning follower can ask for votes before the next one reaches it.
 */
export const healthyCluster = ledByA((stage) => stage.act("a", (raft) => raft.tick()))

/** "b" votes for "a", restarts, and is asked by "c" in the same term. */
export const twoCandidates = (slowDisks: string): Script =>
  script((stage) => {
    const [first, second] = [stage.nominate("a", "b"), stage.nominate("c", "b")]
    stage.slowDisks = slowDisks
    stage.deliverLate(first, "ab", ({ _tag }) => _tag === "vote")
    stage.restart("b")
    stage.slowDisks = ""
    stage.deliverLate(second, "bc")
  })

export const candidateForgetsItsTerm = script((stage) => {
  stage.slowDisks = "a"
  stage.nominate("a", "b")
  stage.restart("a")
  stage.slowDisks = ""
  stage.elect("c", "a")
})

export const staleCandidate = script((stage) => {
  stage.lead("a", "b")
  stage.elect("c", "b")
})

export const isolatedCandidates = script((stage) => {
  stage.elect("a", "")
  stage.elect("b", "")
})

// Replication

/** Figure 8 of the Raft paper: an entry of an older term is on a majority, and is still overwritten. */
export const figure8 = script((stage) => {
  stage.elect("a", "b")
  stage.elect("c", "b")
  stage.elect("a", "b")
  stage.replicate("a", "b", ({ _tag }) => _tag !== "append" || stage.machine("b").raft!.lastIndex === 0)
  stage.elect("c", "b")
})

export const slowFollower = (followers: string): Script =>
  ledByA((stage) => {
    stage.slowDisks = "b"
    stage.propose("a")
    stage.exchange(`a${followers}`)
  })

export const slowLeader = ledByA((stage) => {
  stage.slowDisks = "a"
  stage.propose("a", 2)
  stage.machine("a").sync(1)
  stage.exchange("ab")
})

/** "b" truncates entries that it is still writing, and later receives another entry at the same index. */
export const truncationDuringWrite = ledByA((stage) => {
  stage.slowDisks = "b"
  stage.propose("a", 3)
  stage.exchange("ab")
  stage.restart("cde")
  stage.act("c", (raft) => raft.campaign())
  stage.exchange("bcde", ({ _tag }, to) => to !== "b" || _tag === "append")
  stage.machine("b").syncAll()
  stage.exchange("bcde")
  stage.propose("c")
  stage.exchange("bcde")
}, 5)

/** Leaves "a" with an entry at index 2 that "b" and "c" have replaced. */
const withStaleEntry = (steps: Script["steps"]): Script =>
  ledByA((stage) => {
    stage.propose("a")
    stage.exchange("")
    stage.lead("b", "c")
    steps(stage)
  })

export const appendAfterStaleEntry = withStaleEntry((stage) => stage.lead("c", "ab"))

export const heartbeatAfterStaleEntry = withStaleEntry((stage) => stage.replicate("b", "a", isHeartbeat))

/** After a lost link, "b" resends its log from the start, and the first entries match those of "a". */
export const appendBeforeStaleEntry = ledByA((stage) => {
  stage.propose("a")
  stage.exchange("ab", (_, to) => to === "b")
  stage.propose("a")
  stage.exchange("")
  stage.lead("b", "c")
  stage.act("b", (raft) => raft.linkEnded("a" as PeerId))
  stage.replicate("b", "a")
})

/** A duplicate append reaches "b" after the entry that follows it has been committed. */
export const lateAppend = ledByA((stage) => {
  stage.propose("a", 2)
  const appends = stage.exchange("").filter(({ to }) => to === "b")
  stage.deliverLate(appends, "ab", hidesCommit)
  stage.deliverLate(appends.slice(0, 1), "ab", hidesCommit)
  stage.elect("b", "c")
})

export const lostAppend = ledByA((stage) => {
  stage.propose("a")
  stage.exchange("")
})

// Membership changes

export const leaderRemovesItself = ledByA((stage) => stage.change("a", ["-a"]))

/** "b" still needs the vote of "a", whose log is longer, so only "a" can win. */
export const removedLeaderRestarts = ledByA((stage) => {
  stage.change("a", ["-a"])
  stage.exchange("")
  stage.restart("a")
}, 2)

/** The bug in single-server changes (Ongaro, raft-dev, 2015): leaders of two terms change the same configuration. */
export const competingChanges = ledByA(
  (stage) => {
    stage.change("a", ["+e"])
    stage.exchange("")
    stage.elect("b", "cd")
    stage.change("b", ["-a"])
    stage.replicate("b", "c")
    stage.elect("a", "de")
  },
  4,
  5
)

/** "a" adds "d" and "e", which gives it a majority without "b" and "c". Then each side holds an election. */
export const twoNewVoters = (change: (stage: Stage) => void): Script =>
  ledByA(
    (stage) => {
      change(stage)
      stage.replicate("a", "de")
      stage.elect("b", "c")
      stage.elect("a", "de")
    },
    3,
    5
  )

/** Two voters leave in turn. Compaction makes "b" and "d" use the newest configuration, whatever "a" and "c" use. */
export const successiveRemovals = ledByA((stage) => {
  for (const change of ["-d", "-c"]) {
    stage.change("a", [change])
    stage.replicate("a", "bcd")
  }
  for (const node of "bd") stage.machine(node).compact()
  stage.lead("b", "d")
  stage.elect("a", "c")
}, 4)

/** The change of "a" is overwritten. If "a" kept it, "a" and "c" would be a majority, and so would "b" and "d". */
export const overwrittenChange = (compacts: boolean): Script =>
  ledByA((stage) => {
    stage.change("a", ["-d"])
    if (compacts) stage.machine("a").compact()
    stage.exchange("")
    stage.lead("b", "cd")
    stage.replicate("b", "acd")
    stage.change("b", ["-a"])
    stage.replicate("b", "d")
    stage.elect("a", "c")
  }, 4)

// Reads

export const readAtDeposedLeader = ledByA((stage) => {
  stage.lead("b", "c")
  stage.read("a")
})

/** "b" is elected before it learns that its last entry is committed. */
export const readAtNewLeader = ledByA((stage) => {
  stage.propose("a")
  stage.exchange("ab", hidesCommit)
  stage.elect("b", "c")
  stage.read("b")
  stage.exchange("bc", isHeartbeat)
})

/** The confirmation of a first read arrives after a change of leader and a second read. */
export const readDuringRound = ledByA((stage) => {
  stage.read("a")
  const confirmation = stage.exchange("ab", (_, to) => to === "b")
  stage.lead("b", "c")
  stage.read("a")
  stage.deliverLate(confirmation, "ab")
})
