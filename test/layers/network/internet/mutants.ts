/** Mutants of the timeouts that follow the round trip, and of the choice of a well-placed host. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"
import type { Scenario } from "./scenarios.ts"

export const mutants: ReadonlyArray<Mutant<Scenario>> = [
  {
    lacks: "the allowance before the first heartbeat",
    edits: [edit("core/election/health/Step.ts", "Path.make(input.allowanceMs ?? 0)", "Path.make(0)")],
    scenario: "suspects nobody while links of 300 ms come up",
    caughtBy: /^alarm:/
  },
  {
    lacks: "the allowance in failure detection",
    edits: [
      edit("core/election/health/Step.ts", "\"suspectAfterMs\", Path.allowanceMs(path))", "\"suspectAfterMs\", 0)")
    ],
    scenario: "keeps its host over a lossy relay",
    caughtBy: /^(alarm|role):/
  },
  {
    lacks: "the allowance in the bully election",
    edits: [edit("core/election/bully/Draft.ts", "Math.max(0, ...peers.map(allowanceMs))", "0")],
    scenario: "hands over in one epoch through a relay",
    caughtBy: /^epochs:/
  },
  {
    lacks: "the allowance in Raft's election timeout",
    edits: [edit("layers/consensus/group/RaftGroupLinks.ts", "1 + 2 * allowanceMs / timeoutMs", "1")],
    scenario: "keeps a Raft follower waiting for one retransmission",
    caughtBy: /^(alarm|role):/
  },
  {
    lacks: "learning from stalls that stay below the timeout",
    edits: [edit("core/election/health/Step.ts", "entry.slackMs > 0", "false")],
    scenario: "learns from short stalls not to suspect a peer in a longer one",
    caughtBy: /^alarm:/
  },
  {
    lacks: "forgetting those stalls when the path turns out to be a LAN",
    edits: [edit("core/election/health/Step.ts", "wasLong && entry.slackMs === 0", "false")],
    scenario: "returns to the LAN's timeout as soon as a slow start is over",
    caughtBy: /^late:/
  },
  {
    lacks: "the time for retransmissions on a stalled stream",
    edits: [edit("core/election/health/Stalled.ts", "retransmitMs + resentTrips * allowanceMs", "0")],
    scenario: "keeps a link whose stream stalls for 4 s while heartbeats arrive",
    caughtBy: /^role:/
  },
  {
    lacks: "a follower's wait when it is cut off",
    edits: [edit("core/election/bully/Claiming.ts", "draft.moment.isCutOff === true && accepted.size === 0", "false")],
    scenario: "undoes nothing when a follower is offline for 3 s",
    caughtBy: /^undone:/
  },
  {
    lacks: "a host's wait when it is cut off",
    edits: [edit("core/sync/Followers.ts", "nowMs < this.cutOffUntilMs", "false")],
    scenario: "undoes nothing when the host is offline for 3 s",
    caughtBy: /^undone:/
  },
  {
    lacks: "the end of the wait when cut off",
    edits: [edit("core/election/health/CutOff.ts", "last + waitMs", "Infinity")],
    scenario: "lets a follower play alone 5 s after both peers died",
    caughtBy: /^stands:/
  },
  {
    lacks: "the condition that peers fell silent together",
    edits: [edit("core/election/health/CutOff.ts", "last - before < togetherMs", "true")],
    scenario: "plays alone at once if the peers died one after the other",
    caughtBy: /^stands:/
  },
  {
    lacks: "the last survivor's memory of its silent host",
    edits: [edit("layers/peer/ticking/GameServerSequencing.ts", "isAlone ? lastHost :", "isAlone ? self :")],
    scenario: "plays alone at once if the peers died one after the other",
    caughtBy: /^stands:/
  },
  {
    lacks: "the minimum gain for moving the host",
    edits: [edit("core/election/health/Placement.ts", "Math.max(gainMsMin, gainShareMin * host.worstMs)", "1")],
    scenario: "keeps the host for a small gain",
    caughtBy: /^hosts:/
  },
  {
    lacks: "the precedence of preemption over placement",
    edits: [edit("layers/peer/engine/HostPlacement.ts", "(yield* ClusterConfig).preempt &&", "false &&")],
    scenario: "keeps the host that preemption chose",
    caughtBy: /^hosts:/
  },
  {
    lacks: "the precedence of fitness over placement",
    edits: [edit("core/tab/HostChoice.ts", " && rankOf(follower) >= rankOf(host)", "")],
    scenario: "keeps a Node process as host rather than a closer tab",
    caughtBy: /^hosts:/
  }
]
