/** Peers' reports about their groups, and the comparison of group weights. */
import type { GroupWeight, Presence } from "../../protocol/Group.ts"
import type { PeerId } from "../../protocol/Ids.ts"

/** Each peer's latest report, or null if it has not sent one. */
export type PeerReports = ReadonlyMap<PeerId, Presence | null>

export const weightOf = ({ group, recoveries, seq, voters }: Presence): GroupWeight | null =>
  group === null ? null : { group, recoveries, seq, voters: voters.length }

/**
 * Whether group `a` beats group `b`, by more forced recoveries, then more voters, then the later event, then the higher
 * id. Two groups never tie.
 */
export const heavier = (a: GroupWeight, b: GroupWeight): boolean =>
  a.recoveries !== b.recoveries
    ? a.recoveries > b.recoveries
    : a.voters !== b.voters
    ? a.voters > b.voters
    : a.seq !== b.seq
    ? a.seq > b.seq
    : a.group > b.group
