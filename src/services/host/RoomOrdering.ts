/**
 * Synchronous access to this node's rooms, intended only for the layer that orders the events of tick-based games. The
 * rooms change only through this service and through replication from the host.
 */
import { Context, type Effect } from "effect"
import type { Restart } from "../../core/replication/ColdStart.ts"
import type { BlockedRooms } from "../../core/replication/replica/BlockedRooms.ts"
import type { HeldRooms } from "../../core/replication/RoomStore.ts"
import type { RoomProblem } from "../../core/replication/updates/ClosedRoom.ts"
import type { Deploy } from "../../core/replication/updates/Deploy.ts"
import type { Situation, UpdateStatus } from "../../core/replication/updates/Rollout.ts"
import type { Draft, RoomState } from "../../core/room/Room.ts"
import type { Changes } from "../../games/Changes.ts"
import type { Cut, Event, Head } from "../../protocol/Event.ts"
import type { Epoch, PeerId, RoomId, Seq } from "../../protocol/Ids.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import type { RulesId } from "../../protocol/RulesId.ts"

/** The rooms that this node cannot open. */
type Blocking = {
  readonly rooms: Pick<BlockedRooms, "heads" | "isClosed" | "outranks" | "takeTurn">
  /** The names that stay closed until their matches get a migration. */
  readonly reservations: {
    readonly rooms: ReadonlyArray<RoomId>
    /** Null if the name is not reserved. */
    readonly whyClosed: (room: RoomId) => RoomProblem | null
  }
  /** Takes an outdated copy of the room out of memory. With a quorum, it completes once the head is stored. */
  readonly block: (head: Head, reason: string) => Effect.Effect<void>
  /** This node has the room again, or its end. */
  readonly lift: (room: RoomId) => void
  /** Completes when the room's clients should be refused. */
  readonly untilBlocked: (room: RoomId) => Effect.Effect<void>
}

/** The rules of this node, its peers and its rooms. */
type Deploying = {
  readonly deploy: Deploy
  readonly changes: Changes
  /** Set in tabs, which reload without handing over, so their successors need a record of every tick. */
  readonly stopsAbruptly: boolean
  readonly situation: () => Situation
  /** The missing nodes that keep this one from replacing these rules for now. */
  readonly awaited: (inForce: RulesId) => ReadonlyArray<PeerId>
  readonly status: () => UpdateStatus
}

export interface RoomOrderingService {
  readonly deploying: Deploying
  readonly blocking: Blocking
  /** Null if no room was restored from a journal. */
  readonly restart: Restart | null
  /** The rooms, for reading only. */
  readonly store: HeldRooms
  /**
   * Numbers and applies the events, counts their inputs and notifies listeners. Returns the events that were applied:
   * the first invalid event and all after it are dropped. `states` are their results, if the caller has computed them.
   */
  readonly append: (
    room: RoomId,
    drafts: ReadonlyArray<Draft>,
    reign: ReignRef,
    states?: ReadonlyArray<RoomState>
  ) => ReadonlyArray<Event>
  /** Replaces a room's state with a snapshot. Clients are notified if this undoes anything they have seen. */
  readonly adopt: (snapshot: RoomState, reign: ReignRef) => boolean
  /** Discards a room that a peer reports as having ended at `end`. */
  readonly conclude: (end: Head) => void
  /** Takes a room out of memory without ending it, because it sleeps. */
  readonly evict: (room: RoomId) => void
  /**
   * Lets this node's clients see the room up to `seq` once the journal has stored it, unless a newer reign is accepted
   * first.
   */
  readonly show: (room: RoomId, seq: Seq, epoch: Epoch) => void
  /** Whether this node lost logs in a restart and has not yet received the state that they led to. */
  readonly forgot: () => boolean
  /** Between tabs: whether this node knows that no unconfirmed move is at the end of its logs. */
  readonly isConfirmed: () => boolean
  /** When the latest tick of any room was applied, in monotonic milliseconds, or null. */
  readonly lastTickAt: () => number | null
  /** Completes when this node has applied all events up to `cuts`. */
  readonly reached: (cuts: ReadonlyArray<Cut>) => Effect.Effect<void>
}

export class RoomOrdering extends Context.Tag("hostless/RoomOrdering")<RoomOrdering, RoomOrderingService>() {}
