/**
 * The invariants of one Raft node. They hold after every call, whatever messages arrive. `Core`, `Writes` and `Progress`
 * state them beside their fields. The properties of a whole cluster are left to the simulators' oracles.
 */
import { violated } from "../data/Violated.ts"
import type { Raft } from "./Raft.ts"

/** Describes each violated invariant. */
export const invariants = (raft: Raft): ReadonlyArray<string> => {
  const core = raft["core"]
  const { commit, handed, leader, leavers, log, progress, role, self, term, transferee, vote, writes } = core
  const leads = role === "leader"
  const followers = Array.from(core.others(), ([, follower]) => follower)
  return violated({
    "the commit index lies between the snapshot and the log's end": log.snapshot.index <= commit &&
      commit <= log.lastIndex,
    "only committed entries are applied": handed <= commit,
    "no entry is from a later term than the node's": log.lastTerm <= term,
    "the disk is not ahead of the memory": writes.term <= term && writes.lastIndex <= log.lastIndex,
    "a node names itself as the leader exactly while it leads": leads === (leader === self),
    "a candidate or leader has voted for itself": (!leads && role !== "candidate") || vote === self,
    "a leader's log ends in its own term": !leads || log.lastTerm === term,
    "only a leader tracks followers or a transfer": leads ||
      (progress.size + leavers.size === 0 && transferee === null),
    "the next entry for a follower is above its match": followers.every(({ match, next }) => match < next),
    "no follower is ahead of the leader's log": followers.every(({ next }) => next <= log.lastIndex + 1)
  })
}
