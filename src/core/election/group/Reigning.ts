/**
 * Derives the host from a group's Raft log. A leader writes its reign to the log once it has applied everything that
 * earlier leaders committed, and the reign begins on each node when that entry commits there. All nodes therefore see
 * the same sequence of reigns, and only the leader under the latest one hosts.
 */
import type { Epoch, PeerId } from "../../../protocol/Ids.ts"
import {
  type Declaration,
  equals,
  ref as refOf,
  type Reign,
  type ReignCause,
  type ReignRef
} from "../../../protocol/Reign.ts"

export type { Declaration }

/** The latest committed declaration, with its term. */
export interface Declared extends Declaration {
  readonly term: number
}

/** This node's state in its group. */
export interface Place {
  readonly term: number
  /** The current leader, which may be this node. */
  readonly leader: PeerId | null
  /** Whether this node leads and has applied everything that earlier leaders committed. */
  readonly isEstablished: boolean
  readonly voters: ReadonlyArray<PeerId>
  /** Whether the current membership is committed. */
  readonly isSettled: boolean
  /** Whether this node came from another group that was dissolved. */
  readonly followsAnother: boolean
  /** How often an operator has recovered the group without a majority. */
  readonly recoveries?: number
}

/** Pending requirements for the next reign. */
export interface Wants {
  /** How the last host was lost. */
  readonly lossCause: ReignCause
  /** The reign that was offered to this node, once it holds all its events. */
  readonly offered: ReignRef | null
  /** Other hosts' reigns that are being given up in favour of this one. */
  readonly given: ReadonlyArray<ReignRef>
  /** The highest epoch accepted by a node that wants to join. The next epoch must exceed it. */
  readonly above: number
  /** Whether a handover of the current reign was offered but not taken. */
  readonly again: boolean
}

export const nothing: Wants = { lossCause: "silence", offered: null, given: [], above: 0, again: false }

const overMax = 16

const sameMembers = (a: ReadonlyArray<PeerId>, b: ReadonlyArray<PeerId>): boolean =>
  a.length === b.length && a.every((id) => b.includes(id))

const removedSince = (last: Reign, members: ReadonlyArray<PeerId>, epoch: Epoch): Reign["removed"] => {
  if (sameMembers(last.members, members)) return last.removed
  const peer = last.members.find((id) => !members.includes(id))
  return peer === undefined || last.members.length !== members.length + 1 ? undefined : { peer, epoch }
}

/** Whether this node is the established leader and the latest reign is its own. */
export const leads = (self: PeerId, place: Place, declared: Declared | null): declared is Declared =>
  place.isEstablished && declared !== null && declared.term === place.term && declared.reign.host === self

/**
 * The declaration that an established leader must write now, if any. `accepted` is this node's latest accepted reign.
 */
export const next = (
  self: PeerId,
  place: Place,
  declared: Declared | null,
  accepted: Reign | null,
  wants: Wants
): Declaration | null => {
  if (!place.isEstablished || !place.isSettled) return null
  const epoch = Math.max(declared?.reign.epoch ?? 0, accepted?.epoch ?? 0, wants.above) + 1 as Epoch
  const ref: ReignRef = { epoch, host: self }
  const { recoveries = 0, voters: members } = place
  const removed = declared === null ? undefined : removedSince(declared.reign, members, epoch)
  const reign: Reign = {
    ...ref,
    members,
    root: declared?.reign.root ?? ref,
    ...(recoveries > 0 && { recoveries }),
    ...(removed !== undefined && { removed })
  }
  if (declared === null) {
    return place.followsAnother && accepted !== null
      ? { reign, cause: "heal", over: [refOf(accepted)] }
      : { reign, cause: "start", over: [] }
  }
  const last = refOf(declared.reign)
  if (!leads(self, place, declared)) {
    const isOffered = equals(wants.offered, last)
    return { reign, cause: isOffered ? "handover" : wants.lossCause, over: isOffered ? [last] : [] }
  }
  if (wants.again) return { reign, cause: "silence", over: [] }
  // A dissolved group's nodes join one by one, and each must find its reign among the ended ones.
  const over = [last, ...wants.given, ...declared.over.filter(({ host }) => host !== self)].slice(0, overMax)
  if (wants.given.length > 0 || wants.above >= declared.reign.epoch) return { reign, cause: "heal", over }
  return sameMembers(declared.reign.members, place.voters) ? null : { reign, cause: "handover", over }
}
