/** Decides how much of a room's log clients may see, given how much of it each follower holds. */
import type { PeerId, Seq } from "../../protocol/Ids.ts"
import { equals, type ReignRef } from "../../protocol/Reign.ts"
import { majority } from "../raft/Quorum.ts"
import type { RoomState } from "../room/Room.ts"

/**
 * The latest event that may be shown. With a quorum, a majority of the members (including this node, at `own`) must
 * hold it. Without one, any one follower must hold it, and everything is shown if there are no followers.
 */
export const shown = (
  tip: Seq,
  followers: ReadonlyMap<PeerId, Seq>,
  quorum: { readonly members: ReadonlyArray<PeerId>; readonly self: PeerId } | null,
  own: number = tip
): Seq => {
  if (quorum === null) {
    if (followers.size === 0) return tip
    let newest = 0
    for (const held of followers.values()) if (held > newest) newest = held
    return Math.min(newest, tip) as Seq
  }
  const held = quorum.members
    .map((id) => id === quorum.self ? own : Math.min(followers.get(id) ?? 0, tip))
    .sort((a, b) => b - a)
  return (held[majority(quorum.members.length) - 1] ?? 0) as Seq
}

/**
 * Whether the events up to `held`, which a majority holds, can never be undone. Logs are compared by the reign of their
 * last event, so a shorter log from a newer reign would still win unless the majority also holds an event of the
 * host's own reign (Raft, section 5.4.2). No event can follow a room's end, so the end is exempt.
 */
export const isCommitted = (state: RoomState, host: ReignRef, held: Seq): boolean =>
  equals(state.reign, host) ? held >= state.lineage.at(-1)!.seq : state.ended
