/**
 * Brings the nodes of one ticking match back into one Raft group. They are in different groups when some have kept their
 * accepted reign but no Raft log, as after an upgrade. Such a node starts in a group of its own whose voters are its stored
 * members, so it cannot lead alone.
 *
 * Stored lists of members may differ, and a higher epoch need not have a newer one. Lists are therefore compared by the
 * epoch of the newest event that their node holds. Members change only after a majority holds an event of the current
 * epoch, so every majority of an outdated list includes a node that refuses it (Schultz, Zhou, Dardik and Tripakis, 2021).
 */
import type { Presence, Stake } from "../../../protocol/Group.ts"
import type { GroupId, PeerId } from "../../../protocol/Ids.ts"
import { compare, equals } from "../../../protocol/Reign.ts"
import { majority } from "../../raft/Quorum.ts"
import { heavier, lacksVotes, type PeerReports, weightOf } from "./PeerReports.ts"

export interface Situation {
  readonly self: PeerId
  /** This node's own report. */
  readonly own: Presence
  /** The reports of the reachable peers. */
  readonly sights: PeerReports
}

/** Whether two nodes continue the same match, from the same founding. */
export const isSameMatch = (a: Stake | undefined, b: Stake | undefined): boolean =>
  a !== undefined && b !== undefined && equals(a.reign.root, b.reign.root)

const recoveriesOf = ({ reign }: Stake): number => reign.recoveries ?? 0

/** Positive if `a` has the newer log. A forced recovery overrides any log from before it. */
const compareLogs = (a: Stake, b: Stake): number => recoveriesOf(a) - recoveriesOf(b) || a.held - b.held

/** Whether a node may give up its group for one whose members come from `theirs`. */
export const accepts = (own: Stake | undefined, theirs: Stake): boolean =>
  isSameMatch(own, theirs) && compareLogs(theirs, own!) >= 0

/** Whether the node is a host that has completed its sync. */
const isHosting = (node: PeerId, { leader, stake }: Presence): boolean =>
  leader === node && stake?.reign.host === node && stake.held === stake.reign.epoch

/**
 * Whether another match has replaced this node's, which a node without a Raft log cannot learn from its group. Members
 * have moved there, and the others can no longer form a majority or were overruled by a recovery.
 */
const hasReplaced = ({ own, sights }: Situation, theirs: Presence): boolean => {
  const { members } = own.stake!.reign
  const moved = members.filter((member) => sights.get(member)?.group === theirs.group).length
  const isOver = theirs.recoveries > recoveriesOf(own.stake!) || members.length - moved < majority(members.length)
  return moved > 0 && isOver && heavier(weightOf(theirs)!, weightOf(own)!)
}

/** The host of another group that this node must join, if any. `isAdrift`: its own group has never committed anything. */
export const hostToJoin = (
  situation: Situation,
  isAdrift: boolean
): { readonly host: PeerId; readonly group: GroupId } | null => {
  const { own, self, sights } = situation
  if (own.stake === undefined) return null
  for (const [host, theirs] of sights) {
    if (theirs?.stake === undefined || theirs.group === null || theirs.group === own.group) continue
    if (!isHosting(host, theirs) || own.dissolved.includes(theirs.group)) continue
    // Two hosts have the same epoch only if a data directory was copied.
    const winsTie = isHosting(self, own) && compareLogs(theirs.stake, own.stake) === 0
      && (compare(own.stake.reign, theirs.stake.reign) || Number(own.group! > theirs.group)) > 0
    const isDue = isSameMatch(own.stake, theirs.stake)
      ? accepts(own.stake, theirs.stake) && !winsTie
      : isAdrift && hasReplaced(situation, theirs)
    if (isDue) return { host, group: theirs.group }
  }
  return null
}

/**
 * How long `toInvite` must name peers before they are invited. That leaves time for an ordinary election. A node without a
 * group is creating its next Raft log, and another invitation would make it start again, so it gets much longer.
 */
export const patienceMs = ({ own, sights }: Situation): number =>
  [...sights.values()].some((sight) => sight?.group === null && isSameMatch(own.stake, sight.stake)) ? 20_000 : 400

/**
 * The peers that this node must invite into a new group, or none. It does so if the match has no host, its reachable nodes
 * cannot elect one, they include a majority of this node's members, and this node has the newest log among them. They cannot
 * if they are in different groups, or if none of them has the votes that it counts on.
 */
export const toInvite = ({ own, self, sights }: Situation): ReadonlyArray<PeerId> => {
  const { stake } = own
  if (stake === undefined) return []
  const kin = new Map([[self, own]])
  for (const [peer, sight] of sights) if (isSameMatch(stake, sight?.stake)) kin.set(peer, sight!)
  const all = [...kin]
  const isHosted = all.some(([node, one]) => isHosting(node, one) || (one.leader !== null && !kin.has(one.leader)))
  const isSplit = all.some(([, { group }]) => group !== own.group)
  const isDeadlocked = all.every(([, one]) => one.leader === null && lacksVotes(one, kin))
  const isNewest = all.every(([node, { stake: other }]) =>
    (compareLogs(stake, other!) || compare(stake.reign, other!.reign) || (self >= node ? 1 : -1)) > 0
  )
  const { members } = stake.reign
  const hasMajority = members.filter((member) => kin.has(member)).length >= majority(members.length)
  return !isHosted && (isSplit || isDeadlocked) && isNewest && hasMajority
    ? [...kin.keys()].filter((node) => node !== self)
    : []
}
