/**
 * The cluster's membership. A configuration is a log entry and takes effect on each node as soon as it is in that
 * node's log, committed or not (section 6 of Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm";
 * sections 4.1 and 4.3 of Ongaro's dissertation).
 *
 * All lists are sorted and have no duplicates.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import type { Configuration } from "../../protocol/Raft.ts"

export type { Configuration }

/** The limit for old voters, new voters and learners together. */
export const membersMax = 64

/** A cluster's first configuration. Pass no voters for a node that waits to be added. */
export const initial = (voters: ReadonlyArray<PeerId>): Configuration => ({
  voters: [...new Set(voters)].sort(),
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false
})

export const isJoint = (configuration: Configuration): boolean => configuration.outgoing.length > 0

export const isVoter = ({ outgoing, voters }: Configuration, node: PeerId): boolean =>
  voters.includes(node) || outgoing.includes(node)

/** All nodes that a leader replicates its log to. */
export const members = ({ learners, outgoing, voters }: Configuration): ReadonlySet<PeerId> =>
  new Set([...voters, ...outgoing, ...learners])
