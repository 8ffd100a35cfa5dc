/**
 * Sends heartbeats ("beats") as small, unreliable datagrams. If a transport has no datagrams, heartbeats use the link.
 */
import { Context, type Effect } from "effect"
import type { Beat } from "../protocol/Beat.ts"
import { unbound } from "./Discovery.ts"
import type { Peer } from "./PeerLinks.ts"
import { Told } from "./Told.ts"

/** The heartbeat socket could not be opened. `detail` names the port or address and says what to do. */
export class BeatError extends Told<BeatError>()("BeatError", unbound) {}

export interface Beats {
  /** The port on which this node receives heartbeats, or null if it has none. */
  readonly port: number | null
  /**
   * Sends a heartbeat on a best-effort basis; never fails or blocks. Returns false if datagrams cannot reach the peer.
   */
  readonly send: (to: Peer, beat: Beat) => Effect.Effect<boolean>
  /**
   * Waits for at least one heartbeat and returns all that are queued. Single consumer. Datagrams that are not
   * heartbeats for this node are dropped and counted in `rejected`.
   */
  readonly take: Effect.Effect<ReadonlyArray<Beat>>
  readonly rejected: Effect.Effect<number>
}

export class BeatChannel extends Context.Tag("hostless/BeatChannel")<BeatChannel, Beats>() {}
