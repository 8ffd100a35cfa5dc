/**
 * The database that holds a game's replays. It has connections, or a file, of its own, so that no watcher and no full replay
 * table can hold up the journal.
 */
import { Context, type Effect } from "effect"
import type { SqlRows, Statement } from "../../core/storage/Sql.ts"
import type { ClusterStorageError } from "../cluster/ClusterStorage.ts"

export interface ReplayDatabaseService {
  readonly read: (statement: Statement) => Effect.Effect<SqlRows, ClusterStorageError>
  /** One transaction. It survives the end of any process, but need not have reached the disk when it returns. */
  readonly write: (statements: ReadonlyArray<Statement>) => Effect.Effect<void, ClusterStorageError>
  /** Makes the deletions durable, and removes their bytes from the database's files, as far as that is possible. */
  readonly scrub: Effect.Effect<void, ClusterStorageError>
  /** The limit for a game without `totalMegabytes`. Infinite if `spareBytes` watches the disk. */
  readonly bytesMaxByDefault: number
  /** How much the replays may grow before they endanger the rooms. Negative if they have to shrink. */
  readonly spareBytes: Effect.Effect<number, ClusterStorageError>
}

/** Null, the default, is for a node that records no replays for players. */
export class ReplayDatabase extends Context.Reference<ReplayDatabase>()("hostless/ReplayDatabase", {
  defaultValue: (): ReplayDatabaseService | null => null
}) {}
