/**
 * Sends heartbeats as small, unreliable datagrams. If a transport has no datagrams, heartbeats use the link.
 */
import { Context, type Effect } from "effect"
import type { Heartbeat } from "../../protocol/Heartbeat.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import { unbound } from "../Discovery.ts"
import { DetailedError } from "../node/DetailedError.ts"
import type { Peer } from "../PeerLinks.ts"

/** The heartbeat socket could not be opened. `detail` names the port or address and says what to do. */
export class BeatError extends DetailedError<BeatError>()("BeatError", unbound) {}

/** Encrypts and authenticates the heartbeats of a private cluster, with the keys of each peer's link. */
export interface HeartbeatSeals {
  /** Returns the datagram to send, or null if the peer has no link. */
  seal(to: PeerId, body: Uint8Array): Uint8Array | null
  /** Returns null if the datagram is forged, altered, repeated or older than one already opened. */
  open(datagram: Uint8Array): { readonly from: PeerId; readonly body: Uint8Array } | null
}

export interface HeartbeatSocket {
  /**
   * In a private cluster, the links call this once, and every datagram must then pass through the seals. A channel
   * without it is not used there: heartbeats travel on the links instead.
   */
  readonly protect?: ((seals: HeartbeatSeals) => void) | undefined
  /** The port on which this node receives heartbeats, or null if it has none. */
  readonly port: number | null
  /**
   * Sends a heartbeat on a best-effort basis; never fails or blocks. Returns false if datagrams cannot reach the peer.
   */
  readonly send: (to: Peer, heartbeat: Heartbeat) => Effect.Effect<boolean>
  /**
   * Waits for at least one heartbeat and returns all that are queued. Single consumer. Datagrams that are not
   * heartbeats for this node are dropped and counted in `rejected`.
   */
  readonly take: Effect.Effect<ReadonlyArray<Heartbeat>>
  readonly rejected: Effect.Effect<number>
}

export class BeatChannel extends Context.Tag("hostless/BeatChannel")<BeatChannel, HeartbeatSocket>() {}
