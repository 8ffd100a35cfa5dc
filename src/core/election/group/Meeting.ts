/** Decides what a leader does when it meets another group. A group that is dissolved joins the other. */
import type { GroupWeight, Phase } from "../../../protocol/Group.ts"
import type { GroupId, PeerId } from "../../../protocol/Ids.ts"
import * as Weight from "../Weight.ts"
import { gameOf, heavier, type PeerReports, weightOf } from "./PeerReports.ts"

export type Step =
  /** Dissolve this group. */
  | { readonly _tag: "dissolve"; readonly into: GroupId }
  /** Notify the other leader that its group must dissolve. */
  | { readonly _tag: "tell"; readonly to: PeerId; readonly lighter: GroupWeight; readonly heavier: GroupWeight }

const ranks = { founding: 0, unplayed: 1, played: 2 }

/**
 * Where durable servers are involved, only a group without play may dissolve, and weights decide only between two of
 * those.
 */
export const verdict = (own: Phase, theirs: Phase): "yield" | "weigh" | "stay" => {
  if (own === "played" || own === "unknown" || theirs === "unknown") return "stay"
  return own === theirs ? "weigh" : ranks[own] < ranks[theirs] ? "yield" : "stay"
}

/**
 * Weights change while messages are in flight, so only the leader of the group with the higher id compares them. `own`
 * is the weight of the group that this node leads.
 */
export const next = (
  own: GroupWeight,
  sights: PeerReports,
  dissolved: ReadonlySet<GroupId>,
  outranksUpTo = -1
): ReadonlyArray<Step> => {
  const steps: Array<Step> = []
  for (const [peer, sight] of sights) {
    const other = sight?.leader === peer ? weightOf(sight) : null
    if (other === null || other.group === own.group || dissolved.has(other.group)) continue
    const isOutranked = outranks(own, other, outranksUpTo)
    if (other.group > own.group && !isOutranked) continue
    if (heavier(other, own) && !isOutranked) return [{ _tag: "dissolve", into: other.group }]
    steps.push({ _tag: "tell", to: peer, lighter: other, heavier: own })
  }
  return steps
}

export const outranks = (own: GroupWeight, other: GroupWeight, outranksUpTo?: number): boolean =>
  Weight.outranks(gameOf(own), gameOf(other), outranksUpTo)
