/**
 * This node's copy of the rooms. Every node has all rooms, so any node can become the host. The replica applies the
 * host's events, answers a new host's sync request and decides which states clients may see.
 */
import { Context, type Effect, type Scope, type Stream } from "effect"
import type { Shown } from "../../core/replication/replica/LogApplier.ts"
import type { ReignChange } from "../../core/replication/replica/ReignHistory.ts"
import type { UpdateStatus } from "../../core/replication/updates/Rollout.ts"
import type { RoomState } from "../../core/room/Room.ts"
import type { EndReason } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Trouble } from "../../protocol/Journal.ts"
import type { Lost } from "../../protocol/Session.ts"
import type { Counters, ReignStatus } from "../../protocol/Status.ts"
import type { SeatError } from "../clients/GameClient.ts"

export { shownAs } from "../../core/replication/replica/LogApplier.ts"

/** Counts since the node started. */
export type ReplicaCounters = Pick<Counters, "framesFenced" | "inputsApplied" | "regressions" | "lossesTold">

export type { ReignChange, RoomState, Shown }

export interface ReplicaService {
  /** The latest state of every room. */
  readonly rooms: Effect.Effect<ReadonlyArray<RoomState>>
  readonly state: (room: RoomId) => Effect.Effect<RoomState | null>
  /** A synchronous version of `state`. */
  readonly now: (room: RoomId) => RoomState | null
  /**
   * Emits a room's latest state that clients may see, then each new one. A slow subscriber skips states but always gets
   * the latest.
   */
  readonly shown: (room: RoomId) => Stream.Stream<Shown>
  /**
   * Like `shown`, but calls `listener` synchronously until the scope closes. The listener must be fast and must not
   * throw.
   */
  readonly follow: (room: RoomId, listener: (shown: Shown) => void) => Effect.Effect<void, never, Scope.Scope>
  /**
   * Reports changes of host, play that was undone when a partition healed, and rooms that ended while they had players. `wasStored` marks undone play from before this node's restart.
   */
  readonly notices: Stream.Stream<
    | { readonly _tag: "host-changed"; readonly change: ReignChange }
    | { readonly _tag: "lost"; readonly room: RoomId; readonly lost: Lost; readonly wasStored?: true }
    | { readonly _tag: "ended"; readonly room: RoomId; readonly why: EndReason }
  >
  /** A current problem with the journal, or a recent divergence between this node's state and the host's. */
  readonly trouble: () => Trouble | null
  /** The other members leave out the rooms that this node's rules may not run. */
  readonly update: () => UpdateStatus
  /** Starts to collect the rooms whose latest state changes. */
  readonly track: () => () => Iterable<RoomId> | null
  /** The last 64 reigns, newest last. */
  readonly reigns: Effect.Effect<ReadonlyArray<ReignStatus>>
  /** Completes once this node turns out to be unable to serve the room. See `Client.barred`. */
  readonly barred: (room: RoomId) => Effect.Effect<SeatError>
  readonly counters: Effect.Effect<ReplicaCounters>
}

export class Replica extends Context.Tag("hostless/Replica")<Replica, ReplicaService>() {}
