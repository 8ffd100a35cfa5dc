/**
 * Carries small messages between nodes that have no link yet, so that they can find each other and negotiate WebRTC
 * connections. Messages are encrypted with a key from the invitation: a meeting server sees neither names nor content.
 * They may be lost or reordered, but each is delivered at most once.
 */
import { Context } from "effect"
import type { IceStatus, RelayStatus } from "../../browser/webrtc/Driver.ts"
import type { Roster } from "../../core/network/routes/Announcing.ts"
import type { Crowd } from "../../core/tab/Crowd.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { MeetingBody } from "../../protocol/Meeting.ts"
import type { FrameQuota } from "../../protocol/Routes.ts"

export interface MeetingListener {
  /** `isBroadcast` is true if the message was sent to all. */
  readonly message?: (from: string, body: MeetingBody, isBroadcast?: boolean) => void
  /** A relay's status has changed. `isBack` is true if it has just connected, and so has missed earlier messages. */
  readonly relay?: (status: RelayStatus, isBack: boolean) => void
  /** A frame has arrived through the relay at `url`. Anybody can have sent it. */
  readonly frame?: (from: string, url: string, bytes: Uint8Array) => void
  /** The relay at `url` has started or resumed carrying frames. */
  readonly framesReady?: (url: string) => void
  /** This node's last words have changed. */
  readonly lastWords?: () => void
}

/** Carries frames through those relays that are `hostless meet`. They may be lost, and the caller encrypts them. */
export interface MeetingFrames {
  /** Null unless the relay is connected and is `hostless meet`. */
  readonly quota: (url: string) => FrameQuota | null
  readonly send: (url: string, to: string, bytes: Uint8Array) => void
  /** Leaves a frame to be sent if the page closes. Null withdraws it. */
  readonly will: (url: string, to: string, name: string, bytes: Uint8Array | null) => void
}

/** An open connection that carries meeting messages, so that the mesh does not depend on a meeting server. */
export interface Neighbour {
  readonly receive: (bytes: Uint8Array) => void
  readonly remove: () => void
}

/** What a node's discovery and its links tell each other about who is at the meeting. They are built separately. */
export interface Presence {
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

export interface MeetingService {
  readonly presence: Presence
  /** This node's random name at the meeting. It is new for each start. */
  readonly endpoint: string
  /**
   * Sends a message to one endpoint, or to all if `to` is null. It goes through the mesh and every meeting server, or
   * through the mesh alone, and then straight to an addressee that is a neighbour. With `relay`,
   * no other meeting server than the one with that URL gets it.
   */
  readonly send: (to: string | null, body: MeetingBody, route?: "everywhere" | "mesh", relay?: string) => void
  /** Adds a listener for the rest of the service's life. */
  readonly listen: (listener: MeetingListener) => void
  readonly addNeighbour: (endpoint: string, send: (bytes: Uint8Array) => void) => Neighbour
  readonly isNeighbour: (endpoint: string) => boolean
  readonly relays: () => ReadonlyArray<RelayStatus>
  readonly frames?: MeetingFrames
  /** What a tab adds to its goodbye when it closes: the id of its pair, or nothing. */
  readonly lastWords?: { readonly own: () => Uint8Array; readonly heard: (words: Uint8Array) => void }
  /** Call when the network may have changed. Connections to relays that no longer answer are replaced. */
  readonly check: () => void
  /** Null until the driver has reported its STUN and TURN servers. */
  readonly ice: () => IceStatus | null
}

export class Meeting extends Context.Tag("hostless/Meeting")<Meeting, MeetingService>() {}
