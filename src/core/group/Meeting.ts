/** Decides what a leader does when it meets another group. One of the two is dissolved and its nodes join the other. */
import type { GroupWeight } from "../../protocol/Group.ts"
import type { GroupId, PeerId } from "../../protocol/Ids.ts"
import * as Weight from "../Weight.ts"
import { gameOf, heavier, type PeerReports, weightOf } from "./PeerReports.ts"

export type Step =
  /** Dissolve this group. */
  | { readonly _tag: "dissolve"; readonly into: GroupId }
  /** Notify the other leader that its group must dissolve. */
  | { readonly _tag: "tell"; readonly to: PeerId; readonly lighter: GroupWeight; readonly heavier: GroupWeight }

/**
 * Weights change while messages are in flight, so only the leader of the group with the higher id compares them. `mine`
 * is the weight of the group that this node leads.
 */
export const next = (
  mine: GroupWeight,
  sights: PeerReports,
  dissolved: ReadonlySet<GroupId>,
  outranksUpTo = -1
): ReadonlyArray<Step> => {
  const steps: Array<Step> = []
  for (const [peer, sight] of sights) {
    const other = sight?.leader === peer ? weightOf(sight) : null
    if (other === null || other.group === mine.group || dissolved.has(other.group)) continue
    const isOutranked = outranks(mine, other, outranksUpTo)
    if (other.group > mine.group && !isOutranked) continue
    if (heavier(other, mine) && !isOutranked) return [{ _tag: "dissolve", into: other.group }]
    steps.push({ _tag: "tell", to: peer, lighter: other, heavier: mine })
  }
  return steps
}

export const outranks = (mine: GroupWeight, other: GroupWeight, outranksUpTo?: number): boolean =>
  Weight.outranks(gameOf(mine), gameOf(other), outranksUpTo)
