/** Whom a tab without a host is waiting for. Only its player can end that wait without them. */
import type { PeerId } from "../../../protocol/Ids.ts"
import { type Peer, unknownPeer } from "../LastSeenPeers.ts"

/** By then, members that are present would have agreed on a host. */
const deadlockMs = 12_000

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
