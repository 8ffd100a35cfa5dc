/**
 * Carries small messages between nodes that have no link yet, so that they can find each other and negotiate WebRTC
 * connections. Messages are encrypted with a key from the invitation: a meeting server sees neither names nor content.
 * They may be lost or reordered, but each is delivered at most once.
 */
import { Context } from "effect"
import type { MeetingBody } from "../protocol/Meeting.ts"
import type { RelayStatus } from "../webrtc/Driver.ts"

export interface MeetingListener {
  readonly message?: (from: string, body: MeetingBody) => void
  /** A relay's status has changed. `isBack` is true if it has just connected, and so has missed earlier messages. */
  readonly relay?: (status: RelayStatus, isBack: boolean) => void
}

/** An open connection that carries meeting messages, so that the mesh does not depend on a meeting server. */
export interface Neighbour {
  readonly receive: (bytes: Uint8Array) => void
  readonly remove: () => void
}

export interface MeetingService {
  /** This node's random name at the meeting. It is new for each start. */
  readonly endpoint: string
  /**
   * Sends a message to one endpoint, or to all if `to` is null. It goes through the mesh and every meeting server, or
   * through the mesh alone.
   */
  readonly send: (to: string | null, body: MeetingBody, route?: "everywhere" | "mesh") => void
  /** Adds a listener for the rest of the service's life. */
  readonly listen: (listener: MeetingListener) => void
  readonly addNeighbour: (endpoint: string, send: (bytes: Uint8Array) => void) => Neighbour
  readonly isNeighbour: (endpoint: string) => boolean
  readonly relays: () => ReadonlyArray<RelayStatus>
}

export class Meeting extends Context.Tag("hostless/Meeting")<Meeting, MeetingService>() {}
