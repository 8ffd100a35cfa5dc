/** Peers' reports about their groups, and the comparison of group weights. */
import type { GroupWeight, Presence } from "../../protocol/Group.ts"
import type { PeerId, Seq } from "../../protocol/Ids.ts"
import * as Weight from "../Weight.ts"

/** Each peer's latest report, or null if it has not sent one. */
export type PeerReports = ReadonlyMap<PeerId, Presence | null>

export const weightOf = ({ group, recoveries, seated = true, seq, voters }: Presence): GroupWeight | null =>
  group === null ? null : { group, recoveries, seated, seq, voters: voters.length }

export const gameOf = ({ recoveries, seated = true, seq, voters }: GroupWeight): Weight.Weight => ({
  recoveries,
  seated,
  members: voters,
  seq: seq as Seq
})

/** Whether group `a` beats group `b`. Two groups never tie. */
export const heavier = (a: GroupWeight, b: GroupWeight): boolean =>
  (Weight.compare(gameOf(a), gameOf(b)) || Number(a.group > b.group)) > 0
