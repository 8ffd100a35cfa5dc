/**
 * Chooses who continues after an operator forces recovery from a permanently lost majority: the waiting node with the
 * newest log. It founds a new group, which the others join.
 */
import type { Presence } from "../../../protocol/Group.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { lacksVotes } from "./PeerReports.ts"
import { isSameMatch, type Situation } from "./Regrouping.ts"

/**
 * The node that must found the new group. Null if no recovery is needed, because there is a leader or a majority to
 * elect one.
 */
export const successor = ({ own, self, sights }: Situation): PeerId | null => {
  if (own.group === null) return null
  const members = new Map([[self, own]])
  for (const [peer, sight] of sights) {
    if (sight?.group === own.group || isSameMatch(own.stake, sight?.stake)) members.set(peer, sight!)
  }
  if ([...members.values()].some(({ leader }) => leader !== null)) return null
  const [newest, its] = [...members].reduce((best, next) => isNewer(next, best) ? next : best)
  // The node with the newest events may have missed a later change of the voters.
  const latest = [...members.values()].reduce((best, next) => epochOf(next) > epochOf(best) ? next : best, its)
  return [own, its, latest].some((one) => lacksVotes(one, members)) ? newest : null
}

const epochOf = ({ stake }: Presence): number => stake?.reign.epoch ?? 0

const isNewer = (
  [a, { age: [a1, a2] }]: readonly [PeerId, Presence],
  [b, { age: [b1, b2] }]: readonly [PeerId, Presence]
): boolean => a1 !== b1 ? a1 > b1 : a2 !== b2 ? a2 > b2 : a > b
