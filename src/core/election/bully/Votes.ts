/**
 * The `quorum` option, for programs that drive `bullyStep` themselves. A claim is counted among the members of the newest
 * known reign. Nodes do not use this: it can elect two hosts if the members change during a split, so they use a Raft group.
 */
import type { PeerId } from "../../../protocol/Ids.ts"
import { compare, equals, membersMax, type Reign, type ReignRef } from "../../../protocol/Reign.ts"
import { majority } from "../../raft/Quorum.ts"
import { type Claiming, follows, hosts, isLive, livePeers, type State } from "./State.ts"

/** The reign that this node's next claim succeeds. */
export const baseOf = ({ accepted, newest, options }: State): Reign | null => options.quorum ? newest : accepted

/** The members of this node's next claim. */
export const membersOf = (state: State): ReadonlyArray<PeerId> =>
  (state.options.quorum ? state.newest?.members : undefined) ?? [state.self, ...livePeers(state)].sort()

/** Whether a claim needs no answer from this peer, unless it makes the peer a member. */
export const isBystander = ({ newest, options }: State, peer: PeerId): boolean =>
  options.quorum && newest !== null && !newest.members.includes(peer)

/** The newest reign, once a peer is known to have accepted `reign`. Only a member can supersede it. */
export const newestAfter = ({ newest }: State, peer: PeerId, reign: Reign): Reign =>
  newest === null || (compare(reign, newest) > 0 && newest.members.includes(peer)) ? reign : newest

/** Whether the reign is that of a cluster that was founded separately. */
export const isForeign = ({ newest, options }: State, { root }: Reign): boolean =>
  options.quorum && newest !== null && !equals(root, newest.root)

/** Whether the peer follows a foreign reign, and so takes no part in this node's elections. */
export const isStranger = (state: State, peer: PeerId): boolean =>
  state.foreign !== null && isForeign(state, state.foreign) && isBystander(state, peer)
  && equals(state.peers.get(peer)?.reported ?? null, state.foreign)

/** Whether a claim was counted among the members of an outdated reign, or of a foreign one that no member has joined. */
export const isOutdated = (state: State, claimed: Reign, after: ReignRef | null): boolean => {
  const { accepted, newest, options, peers } = state
  if (!options.quorum || accepted === null || newest === null) return false
  const hasMemberJoined = newest.members.some((id) => equals(peers.get(id)?.reported ?? null, claimed))
  return after === null || compare(after, accepted) < 0 || (isForeign(state, claimed) && !hasMemberJoined)
}

/** A recovery needs every remaining member, because any of them may hold the newest log. */
export const hasVotes = ({ newest, options, self }: State, { accepted, reign }: Claiming): boolean => {
  const { members, recoveries = 0 } = reign
  const needed = newest === null || recoveries > (newest.recoveries ?? 0) ? members.length : majority(members.length)
  return !options.quorum || members.filter((id) => id === self || accepted.has(id)).length >= needed
}

/** A host's members without one that has left, or with one more follower. Null if no change is due. */
export const changedMembers = (state: State): ReadonlyArray<PeerId> | null => {
  const { accepted, departed, options, phase, self } = state
  if (!options.quorum || accepted === null || phase._tag !== "hosting") return null
  const { members } = accepted
  const leaver = members.find((id) => departed.has(id))
  if (leaver !== undefined) return members.filter((id) => id !== leaver)
  const joiner = [self, ...livePeers(state).filter((id) => follows(state, id))]
    .find((id) => !members.includes(id) && !departed.has(id))
  return joiner !== undefined && hosts(state) && members.length < membersMax ? [...members, joiner].sort() : null
}

/** The reign with which the reachable members continue after an operator's decision. Null if they are a majority. */
export const recovered = (state: State, ref: ReignRef): Reign | null => {
  const { newest, options, self } = state
  if (!options.quorum || newest === null) return null
  const members = newest.members.filter((id) => id === self || isLive(state, id))
  if (members.length >= majority(newest.members.length)) return null
  return { ...ref, root: ref, members: members.length > 0 ? members : [self], recoveries: (newest.recoveries ?? 0) + 1 }
}
