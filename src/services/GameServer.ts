/** Orders the rooms' events while this node is the host, and forwards its clients' requests to the current host. */
import { Context, type Effect, type Stream } from "effect"
import type { PeerId, RoomId } from "../protocol/Ids.ts"
import type { InputMessage, SeatRefused } from "../protocol/Input.ts"
import type { ReignRef } from "../protocol/Reign.ts"
import type { Counters } from "../protocol/Status.ts"

/** The capacity of the refusal queue. It is large because all of a node's clients may ask for a seat at once. */
export const refusalsMax = 2_048

export interface ServerCounters extends Pick<Counters, "inputsDuplicate" | "eventsResent" | "snapshotsSent"> {
  /** Inputs rejected by the game's schema. */
  readonly inputsInvalid: number
}

export interface Server {
  /** Sends a local client's request to the current host. The request is dropped if there is no host. */
  readonly submit: (say: (reign: ReignRef) => InputMessage) => Effect.Effect<void>
  /** `submit` for a socket's callback. Returns false, and does nothing, if that would have to wait. */
  readonly submitNow: (say: (reign: ReignRef) => InputMessage) => boolean
  /** The host's seat refusals for this node's clients. */
  readonly refusals: Stream.Stream<SeatRefused>
  /** Peers known to hold the latest events of every room. Empty unless this node is the host. */
  readonly followers: Effect.Effect<ReadonlyArray<PeerId>>
  /** How many of a room's events each follower has not yet acknowledged. Empty unless this node is the host. */
  readonly lag: (room: RoomId) => Effect.Effect<ReadonlyMap<PeerId, number>>
  /**
   * Hands over to the follower with the highest id if this node is the host, or is about to become it. Completes when
   * that follower has taken over, or after a timeout.
   */
  readonly retire: Effect.Effect<void>
  /**
   * Offers to hand over to one of the `followers`, without this node stopping. Returns false, and changes nothing, if
   * this node is not the host or the peer cannot take over now.
   */
  readonly handOver: (to: PeerId) => Effect.Effect<boolean>
  readonly counters: Effect.Effect<ServerCounters>
}

export class GameServer extends Context.Tag("hostless/GameServer")<GameServer, Server>() {}
