/** Persists which group a node belongs to, together with that group's Raft state. */
import { Context, type Effect } from "effect"
import type { Stored } from "../../core/raft/Entry.ts"
import type { GroupId } from "../../protocol/Ids.ts"
import type { RulesId } from "../../protocol/RulesId.ts"
import type { LogCopy } from "./LogCopy.ts"
import type { RaftStorageError, RaftStorageService } from "./RaftStorage.ts"

export interface KeptGroup {
  readonly group: GroupId
  /** Log entries up to this index may refer to an earlier incarnation of this node's id. It is -1 if none do. */
  readonly welcomedAt: number
  /** The groups that this node knows to have dissolved. A member that missed the news learns it from this node. */
  readonly dissolved?: ReadonlyArray<GroupId> | undefined
  /** The rules under which a committed game's log began. Entries of earlier releases do not name them. */
  readonly rules?: RulesId
}

/** The log of an earlier version of a committed game. */
export interface SetAsideLog {
  readonly version: number
  /** Where the log is stored, for messages. */
  readonly place: string
  readonly kept: KeptGroup
  readonly stored: Stored
}

export interface RaftGroupStorageService {
  /**
   * Closes the present log and stores a copy that is never loaded again. `begin` must follow. Null if the storage
   * does not outlive the node.
   */
  readonly setAside: Effect.Effect<LogCopy, RaftStorageError> | null
  /**
   * The logs that 0.4.0 has set aside for versions that the running game can migrate. They are never changed.
   */
  readonly earlier: Effect.Effect<ReadonlyArray<SetAsideLog>, RaftStorageError>
  /** The group that this node was in when it last stopped, with its storage, or null. Read once. */
  readonly last: Effect.Effect<
    {
      readonly kept: KeptGroup
      readonly storage: RaftStorageService
    } | null,
    RaftStorageError
  >
  /**
   * Creates the storage for a new group, initialised with `first`. Once that is durable, the previous group is
   * discarded.
   */
  readonly begin: (kept: KeptGroup, first: Stored) => Effect.Effect<RaftStorageService, RaftStorageError>
}

export class RaftGroupStorage
  extends Context.Tag("hostless/RaftGroupStorage")<RaftGroupStorage, RaftGroupStorageService>()
{}
