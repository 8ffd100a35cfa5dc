/**
 * This node's folded rooms. Every node has them all, so that any node can host: it folds what the host replicates,
 * answers a new host's `sync_gamestate`, and says what screens may see.
 */
import { Context, type Effect, type Scope, type Stream } from "effect"
import type { Shown } from "../core/replica/Folding.ts"
import type { ReignChange } from "../core/replica/ReignHistory.ts"
import type { RoomState } from "../core/Room.ts"
import type { EndReason } from "../protocol/Event.ts"
import type { RoomId } from "../protocol/Ids.ts"
import type { Trouble } from "../protocol/Journal.ts"
import type { Lost } from "../protocol/Session.ts"
import type { Counters, ReignStatus } from "../protocol/Status.ts"

/** How many of each were seen since the start. */
export type ReplicaCounters = Pick<Counters, "framesFenced" | "inputsApplied" | "regressions" | "lossesTold">

export type { ReignChange, RoomState, Shown }

export interface ReplicaService {
  /** All rooms, folded to their newest event. */
  readonly rooms: Effect.Effect<ReadonlyArray<RoomState>>
  readonly state: (room: RoomId) => Effect.Effect<RoomState | null>
  /** The same, for plain code. */
  readonly now: (room: RoomId) => RoomState | null
  /** A room's newest state that screens may see, then each new one; who is slow misses some, never the newest. */
  readonly shown: (room: RoomId) => Stream.Stream<Shown>
  /** The same states, each told at once, until the scope ends. The listener must not throw, nor take long. */
  readonly follow: (room: RoomId, listener: (shown: Shown) => void) => Effect.Effect<void, never, Scope.Scope>
  /** Changes of host as this node lived through them, what a heal undid, and rooms that ended though people played there. */
  readonly notices: Stream.Stream<
    | { readonly _tag: "host-changed"; readonly change: ReignChange }
    | { readonly _tag: "lost"; readonly room: RoomId; readonly lost: Lost }
    | { readonly _tag: "ended"; readonly room: RoomId; readonly why: EndReason }
  >
  /** What is amiss with its journal; or, for a while, that a room was folded to another state here than at its host. */
  readonly trouble?: () => Trouble | null
  /** The last 64 reigns, newest last. */
  readonly reigns: Effect.Effect<ReadonlyArray<ReignStatus>>
  readonly counters: Effect.Effect<ReplicaCounters>
}

export class Replica extends Context.Tag("hostless/Replica")<Replica, ReplicaService>() {}
