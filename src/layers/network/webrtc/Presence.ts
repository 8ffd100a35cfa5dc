/** What a node's discovery and its links tell each other about who is at a meeting. They are built separately. */
import type { Roster } from "../../../core/network/routes/Announcing.ts"
import { Crowd } from "../../../core/tab/Crowd.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { MeetingBody } from "../../../protocol/Meeting.ts"
import type { MeetingService } from "../../../services/network/Meeting.ts"

interface Presence {
  /** Kept up to date by a tab. */
  readonly crowd: Crowd
  /** Set by the links. */
  roster: () => Roster
  /** Set by a tab: whether a linked peer is a light client. */
  isLight: (peerId: PeerId) => boolean
  /** Set by the links: the endpoints of those peers. */
  lightClients: () => ReadonlyArray<string>
  /** Set by discovery: how much longer than usual a node may be silent and still be there. */
  slackMs: (endpoint: string) => number
}

/**
 * As a service, this would be a new requirement of released layers. As a member of `Meeting`, it would be missing from a
 * user's own meeting.
 */
const presences = new WeakMap<MeetingService, Presence>()

export const presenceAt = (meeting: MeetingService): Presence => {
  const presence = presences.get(meeting) ??
    { crowd: new Crowd(), roster: () => new Map(), isLight: () => false, lightClients: () => [], slackMs: () => 0 }
  presences.set(meeting, presence)
  return presence
}

/** Asks every node to announce itself to the sender, which is not a node. */
export const rollCall: MeetingBody = { _tag: "discovery", datagram: new Uint8Array(0) }

export const isRollCall = (body: MeetingBody): boolean => body._tag === "discovery" && body.datagram.length === 0
