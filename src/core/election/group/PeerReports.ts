/** Peers' reports about their groups, and the comparison of group weights. */
import type { GroupWeight, Presence } from "../../../protocol/Group.ts"
import type { PeerId, Seq } from "../../../protocol/Ids.ts"
import { majority } from "../../raft/Quorum.ts"
import * as Weight from "../Weight.ts"

/** Each peer's latest report, or null if it has not sent one. */
export type PeerReports = ReadonlyMap<PeerId, Presence | null>

export const weightOf = ({ group, recoveries, seated, seq, voters }: Presence): GroupWeight | null =>
  group === null ? null : { group, recoveries, seated, seq, voters: voters.length }

export const gameOf = ({ recoveries, seated, seq, voters }: GroupWeight): Weight.Weight => ({
  recoveries,
  seated,
  members: voters,
  seq: seq as Seq
})

/** Whether group `a` beats group `b`. Two groups never tie. */
export const heavier = (a: GroupWeight, b: GroupWeight): boolean =>
  (Weight.compare(gameOf(a), gameOf(b)) || Number(a.group > b.group)) > 0

/**
 * Whether these nodes include no majority of the voters that `candidate` lists. A node that knows it has been removed gives
 * no vote, although a candidate that was restored from an old copy of its data may still count on it.
 */
export const lacksVotes = (candidate: Presence, nodes: ReadonlyMap<PeerId, Presence>): boolean => {
  const votes = (node: PeerId): boolean => {
    const own = nodes.get(node)
    return own !== undefined && (own.voters.includes(node) || own.learners.includes(node))
  }
  return candidate.voters.filter(votes).length < majority(candidate.voters.length)
}
