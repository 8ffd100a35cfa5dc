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

const rankOf = ({ isOverloaded, tab }: Candidate): number =>
  isOverloaded ? unfit : tab === null ? rankOfProcess : ranks[tab]

/** Whether the follower is fit to host, and no less so than the host. */
export const isAsFit = (follower: Candidate, host: Candidate): boolean =>
  rankOf(follower) > unfit && rankOf(follower) >= rankOf(host)

/**
 * The follower that should take over, or null. A host hands over if it is overloaded or about to be suspended, or if it
 * `isStandIn`: it has just won an election, which only compares ids. Otherwise it stays, even if a better node joins.
 */
export const successorOf = (
  host: Candidate,
  followers: ReadonlyArray<Candidate>,
  isStandIn: boolean
): PeerId | null => {
  if (rankOf(host) > unfit && !isStandIn) return null
  const better = followers.filter((follower) => rankOf(follower) > rankOf(host))
  return better.sort((a, b) => rankOf(b) - rankOf(a) || (a.peerId < b.peerId ? 1 : -1))[0]?.peerId ?? null
}
