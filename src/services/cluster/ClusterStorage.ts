/** The shared storage that holds a cluster's runner registry and room journals. Ticks never wait for it. */
import { Context, type Effect, type Scope, type Stream } from "effect"
import type { RoomId } from "../../protocol/Ids.ts"
import type { Listing } from "../../protocol/Listing.ts"
import type {
  Command,
  DueQuery,
  DueRoom,
  JournalRow,
  ListedRoom,
  NamesQuery,
  Purge,
  Registry,
  Search,
  SearchPage,
  Transfer
} from "../../protocol/Registry.ts"
import type { PlayerDatabaseService } from "../storage/PlayerDatabase.ts"
import { ClusterStorageError } from "./ClusterStorageError.ts"

export { ClusterStorageError }

/** What a storage needs for games with migrations, deadlines or a lifetime. */
export interface StoredRooms {
  /** The groups that have rows in the journal. */
  readonly groups: Effect.Effect<ReadonlyArray<string>, ClusterStorageError>
  /**
   * Does all of this or nothing, and returns which: stores the row as `append` would, adds the mark of a moved room (see
   * `movedEpoch`) to the old group unless that is the same one, and removes the old listing.
   */
  readonly transfer: (transfer: Transfer) => Effect.Effect<boolean, ClusterStorageError>
  readonly due: (query: DueQuery) => Effect.Effect<ReadonlyArray<DueRoom>, ClusterStorageError>
  /** In any order that stays the same. */
  readonly names: (query: NamesQuery) => Effect.Effect<ReadonlyArray<RoomId>, ClusterStorageError>
  /** The listed rooms of all groups in which the account has a seat: the first `ownRoomsMax` after `after`, by name. */
  readonly listed: (accountId: string, after?: RoomId) => Effect.Effect<ReadonlyArray<ListedRoom>, ClusterStorageError>
  readonly search: (search: Search) => Effect.Effect<SearchPage, ClusterStorageError>
  /** Does all of it or nothing, and returns which. */
  readonly purge: (purge: Purge) => Effect.Effect<boolean, ClusterStorageError>
  /** When a dump of the storage was last restored, or 0. It is known after the first `commit`. */
  readonly restoredAtMs: () => number
}

/** One group's rows of a name, or the reason why they cannot be read. */
export interface SnapshotJournal {
  readonly group: string
  readonly room: RoomId
  readonly rows: ReadonlyArray<JournalRow> | string
}

export interface PlayerReader extends Pick<PlayerDatabaseService, "read"> {
  /** Tables that an earlier release has created lack `hostless_refused` and `hostless_notes` until a server uses them. */
  readonly hasRefusedKeys: boolean
  readonly hasNotes: boolean
}

/** The rooms and the players as they were at one moment. */
export interface StorageSnapshot {
  /** The journals of the next names, in all groups and in the storage's own order of names. Empty after the last. */
  readonly journals: (after: string) => Effect.Effect<ReadonlyArray<SnapshotJournal>, ClusterStorageError>
  /** Null if the storage has no tables for players. */
  readonly players: PlayerReader | null
}

/** A storage's players, for commands that must work whether or not this server has accounts. */
export interface StoredPlayers {
  /** Whether the players' tables exist. */
  readonly exist: Effect.Effect<boolean, ClusterStorageError>
  /** Creates the tables if they are missing. */
  readonly open: Effect.Effect<PlayerDatabaseService, ClusterStorageError, Scope.Scope>
  /**
   * Refuses every server's writes for this long, which may be `Infinity`. 0 admits them again. A write that is not refused is
   * stored before this returns.
   */
  readonly fence: (forMs: number) => Effect.Effect<void, ClusterStorageError>
}

/** The public keys of the processes that use a storage, in hex and newest first. It keeps only the newest `keysMax`. */
export interface StoredKeys {
  readonly all: Effect.Effect<ReadonlyArray<string>, ClusterStorageError>
  /** Makes these keys the newest, and returns all. */
  readonly add: (keys: ReadonlyArray<string>) => Effect.Effect<ReadonlyArray<string>, ClusterStorageError>
}

/** What an unused storage is filled with. The rooms' retention counts from then. */
export interface StorageContents {
  readonly registry: Registry
  readonly rooms: ReadonlyArray<{
    readonly group: string
    /** In the order of `journal`. */
    readonly rows: ReadonlyArray<JournalRow>
    readonly listing: Listing | null
  }>
}

/** The games that use one database or data directory, in any cluster. */
export interface StoredGames<Room> {
  /** Its name, as the subject of a sentence. */
  readonly place: string
  readonly names: Effect.Effect<ReadonlyArray<string>, ClusterStorageError>
  /** Reads no further than it is asked to, and disturbs no server of that game. */
  readonly rooms: (game: string) => Stream.Stream<Room, ClusterStorageError>
  /** Whether the game has a player with saved data or a rating. */
  readonly hasPlayers: (game: string) => Effect.Effect<boolean, ClusterStorageError>
  /** Whether the game has a replay that has not expired. */
  readonly hasReplays: (game: string) => Effect.Effect<boolean, ClusterStorageError>
  /** Whether `share` has named the game. */
  readonly isShared: (game: string) => Effect.Effect<boolean, ClusterStorageError>
  /** Records that these games are meant to be here together with others. */
  readonly share: (games: ReadonlyArray<string>) => Effect.Effect<void, ClusterStorageError>
}

/** All operations are linearizable. */
export interface ClusterStorageService {
  /** Whether this process alone can open the storage, so that the cluster has no other runner. */
  readonly isExclusive: boolean
  /**
   * How long, in milliseconds, runners that can all reach each other keep running during a storage outage. It is the
   * same for all runners.
   */
  readonly outageMs: number
  /**
   * Whether large rows are travelling to or from the storage, which may take any time. The storage fails a transfer that
   * stalls, so until then callers do not give up on requests for journals.
   */
  readonly isTransferring: () => boolean
  readonly registry: Effect.Effect<Registry, ClusterStorageError>
  /** Applies a command (see `core/cluster/Registry`) and returns a registry that includes its effect. */
  readonly commit: (command: Command) => Effect.Effect<Registry, ClusterStorageError>
  /**
   * Stores the rows whose epoch matches their shard's. Returns false if any row was fenced off. A snapshot replaces its
   * room's older rows.
   */
  readonly append: (group: string, rows: ReadonlyArray<JournalRow>) => Effect.Effect<boolean, ClusterStorageError>
  /** A room's rows, ordered by epoch and then by sequence number. */
  readonly journal: (group: string, room: RoomId) => Effect.Effect<ReadonlyArray<JournalRow>, ClusterStorageError>
  /**
   * Fails if a `commit` or an `append` would fail now, and changes nothing. Runners call it about once a second. If it is
   * null, an idle runner appends an empty list of rows instead.
   */
  readonly probe: Effect.Effect<void, ClusterStorageError> | null
  readonly rooms: StoredRooms
  /** Null in a simulated storage, which has no players. */
  readonly players: StoredPlayers | null
  /** Holds up no write. Close it soon, because the storage keeps all that has been replaced or deleted since. */
  readonly snapshot: Effect.Effect<StorageSnapshot, ClusterStorageError, Scope.Scope>
  /** Null if the storage has no say in who may link. */
  readonly keys: StoredKeys | null
}

export class ClusterStorage extends Context.Tag("hostless/ClusterStorage")<ClusterStorage, ClusterStorageService>() {}
