/** Decides when a hosting tab hands over, and to which node. */
import type { TabState } from "../../protocol/Heartbeat.ts"
import type { PeerId } from "../../protocol/Ids.ts"

export interface Candidate {
  readonly peerId: PeerId
  /** Null for a Node process. */
  readonly tab: TabState | null
  /** Whether its processor or its link cannot keep up. */
  readonly isOverloaded: boolean
}

const unfit = 0
const ranks: { readonly [state in TabState]: number } = { suspending: unfit, hidden: 1, visible: 2 }
const rankOfProcess = 3

export const rankOf = ({ isOverloaded, tab }: Candidate): number =>
  isOverloaded ? unfit : tab === null ? rankOfProcess : ranks[tab]

/** Whether the follower is fit to host, and no less so than the host. */
export const isAsFit = (follower: Candidate, host: Candidate): boolean =>
  rankOf(follower) > unfit && rankOf(follower) >= rankOf(host)

/**
 * The follower that should take over, or null. A host hands over if it is overloaded or about to be suspended, or if it
 * `isStandIn`: it has just won an election, which only compares ids. Otherwise it stays, even if a better node joins.
 * Of equals it prefers its `partner`, which can get the right to continue even if this host's link fails.
 */
export const successorOf = (
  host: Candidate,
  followers: ReadonlyArray<Candidate>,
  isStandIn: boolean,
  partner: PeerId | null = null
): PeerId | null => {
  if (rankOf(host) > unfit && !isStandIn) return null
  const better = followers.filter((follower) => rankOf(follower) > rankOf(host))
  const isPartner = ({ peerId }: Candidate): number => Number(peerId === partner)
  return better.sort((a, b) =>
    rankOf(b) - rankOf(a) || isPartner(b) - isPartner(a) || (a.peerId < b.peerId ? 1 : -1)
  )[0]?.peerId ?? null
}
