/**
 * The `quorum` option, for programs that drive `bullyStep` themselves. It only counts votes. Nodes do not use it: with a
 * quorum they elect through a Raft group, which also keeps their lists of members in agreement.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import { membersMax } from "../../protocol/Reign.ts"
import { majority } from "../raft/Quorum.ts"
import { type Claiming, follows, hosts, livePeers, type State } from "./State.ts"

/** The members of this node's next claim. With a quorum they are those of the accepted reign. */
export const membersOf = (state: State): ReadonlyArray<PeerId> =>
  (state.options.quorum ? state.accepted?.members : undefined) ?? [state.self, ...livePeers(state)].sort()

export const hasVotes = ({ options, self }: State, { accepted, reign: { members } }: Claiming): boolean =>
  !options.quorum || members.filter((id) => id === self || accepted.has(id)).length >= majority(members.length)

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
