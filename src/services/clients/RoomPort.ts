/**
 * What an engine does for the service `Rooms`. Every call works on any node of the cluster, is one attempt, and is safe to
 * repeat. `Rooms` interrupts an attempt that takes too long, and retries those that fail as `unavailable` or
 * answer `busy`.
 */
import { Context, type Effect } from "effect"
import type { RoomState } from "../../core/room/Room.ts"
import type { ArchiveQuery } from "../../protocol/ArchiveQuery.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Listing, RoomStatus } from "../../protocol/Listing.ts"
import type { Operation, OutcomeOf } from "../../protocol/Operation.ts"
import type { ChangeAnswer, RoomChange } from "../../protocol/RoomChange.ts"
import type { FailureQuery, SavedFailure } from "../../protocol/SavedFailure.ts"
import type { StorageAnswerOf, StorageRequest } from "../../protocol/StorageCalls.ts"
import type { RoomsError } from "./RoomsError.ts"

export interface PortQuery extends Omit<ArchiveQuery, "status"> {
  readonly status?: RoomStatus
}

export interface PortEntry {
  readonly room: RoomId
  readonly listing: Listing
  readonly isAwake: boolean
}

export interface PortPage {
  readonly rooms: ReadonlyArray<PortEntry>
  /** The next query's `after`, or null after the last page. A page may be short, or empty, without being the last. */
  readonly next: RoomId | null
}

export interface FoundRoom {
  readonly state: RoomState
  /** The version of the game that the state belongs to. It is older in a room that has slept through a deploy. */
  readonly version: number
  readonly isAwake: boolean
}

export interface Purged {
  /** Whether there was a room, or anything left of one. */
  readonly existed: boolean
}

export type AskStorage = <R extends StorageRequest>(
  request: R
) => Effect.Effect<StorageAnswerOf<R["_tag"]>, RoomsError>

export interface RoomPortService {
  /**
   * Has the room's host decide the change, waking the room if necessary. Returns once the outcome is safe. `resume` also
   * restores an expired room from its copy.
   */
  readonly change: (room: RoomId, change: RoomChange) => Effect.Effect<ChangeAnswer, RoomsError>
  /** The state with every acknowledged change, without waking the room. Null if there is none, or if it has ended. */
  readonly read: (room: RoomId) => Effect.Effect<FoundRoom | null, RoomsError>
  /** One page in order of name. */
  readonly list: (query: PortQuery) => Effect.Effect<PortPage, RoomsError>
  /** Ends the room, drops its waiting effects, and deletes all that is stored under its name, everywhere and for good. */
  readonly purge: (room: RoomId) => Effect.Effect<Purged, RoomsError>
  /**
   * Deletes the replays, expired copies and copies set aside in which the account has had a seat, and returns the names of
   * their rooms. A live match loses its history only if it has forgotten the account, and never loses its state.
   */
  readonly purgeHistory: (account: string, isDryRun: boolean) => Effect.Effect<ReadonlyArray<RoomId>, RoomsError>
  /** The recording of the room's recent play, as its host has encoded it. Null if the host has none. */
  readonly recent: (room: RoomId) => Effect.Effect<Uint8Array | null, RoomsError>
  /** The failures that the running nodes keep in memory. Several nodes may report the same one. */
  readonly failures: (query: FailureQuery) => Effect.Effect<ReadonlyArray<SavedFailure>, RoomsError>
  /** Carries out a step of an operator's command. A node finds only the discarded histories on its own disk. */
  readonly operate: <O extends Operation>(operation: O) => Effect.Effect<OutcomeOf<O["_tag"]>, RoomsError>
  /** Reaches the storage as a whole, whatever this node's server file has. Null on peers, which have none. */
  readonly storage: AskStorage | null
  /** What `purge` achieves in this storage. */
  readonly erasure: {
    /** The longest time from the end of `purge` until the bytes have left every running node. */
    readonly goneWithinMs: number
    /** One sentence for each place that it cannot reach. `Rooms` adds those that all storages share, such as backups. */
    readonly outOfReach: ReadonlyArray<string>
  }
}

export class RoomPort extends Context.Tag("hostless/RoomPort")<RoomPort, RoomPortService>() {}
