/** Whom a tab without a host is waiting for. Only its player can end that wait without them. */
import type { SeatRecord } from "../../../protocol/Event.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { vacantNode } from "../../../protocol/Placement.ts"
import { isOn } from "../../room/Match.ts"
import type { RoomState } from "../../room/Room.ts"
import { type Peer, unknownPeer } from "../LastSeenPeers.ts"

/** By then, members that are present would have agreed on a host. */
const deadlockMs = 12_000

/** The people for whom a room waits if it is left now and resumed later. Their turns would pass, and their seats expire. */
export const playersOf = ({ match, seats }: RoomState): ReadonlyArray<SeatRecord> =>
  seats.filter(({ node, profile, seat }) =>
    profile.bot !== true && node !== vacantNode &&
    (match === null || (isOn(match) && match.players.includes(seat) && !match.substituted.includes(seat)))
  )

/**
 * `members` are the last that this tab has heard of. One that is present may know of later ones, and wait for those.
 * `stuckMs` is for how long all of them have been present without a host.
 */
export const absentOf = (
  self: PeerId,
  members: ReadonlyArray<PeerId>,
  peers: ReadonlyMap<PeerId, Peer>,
  stuckMs: number
): ReadonlyArray<PeerId> => {
  const all = new Set(members.flatMap((id) => [id, ...peers.get(id)?.awaits ?? []]))
  const absent = [...all].filter((id) => id !== self && peers.get(id)?.isHeard !== true)
  return absent.length === 0 && stuckMs >= deadlockMs ? [unknownPeer] : absent
}
