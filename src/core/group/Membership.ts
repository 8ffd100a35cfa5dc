/**
 * The one rule for changing a group's voters. A room's log is not part of the Raft log, so Raft's own rule does not keep
 * acknowledged events on a majority.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import { majority } from "../raft/Quorum.ts"

/**
 * Whether the current reign's `members` may be replaced by `voters`. `holders` are the nodes that have stored the reign's
 * first event, and with it everything that was acknowledged earlier.
 *
 * Majorities of two sets that differ by one node overlap (Ongaro's dissertation, 4.1), so the next host's sync finds every
 * event that a majority of `members` holds.
 */
export const mayChange = (
  members: ReadonlyArray<PeerId>,
  voters: ReadonlyArray<PeerId>,
  holders: ReadonlySet<PeerId>
): boolean => {
  const joining = voters.filter((id) => !members.includes(id))
  const leaving = members.filter((id) => !voters.includes(id))
  const isOneStep = joining.length + leaving.length === 1
  const isPreviousSafe = members.filter((id) => holders.has(id)).length >= majority(members.length)
  const holdsLog = joining.every((id) => holders.has(id))
  return isOneStep && isPreviousSafe && holdsLog
}
