/** Runs the SQL for the players' tables, which is the same in SQLite and PostgreSQL. The tables are created at the first use. */
import { Context, type Effect } from "effect"
import type { SqlRows, Statement } from "../../core/storage/Sql.ts"
import type { ClusterStorageError } from "../cluster/ClusterStorageError.ts"

/** The most values that one transaction may have. */
export const valuesMax = 1_200

export interface PlayerDatabaseService {
  readonly read: (statement: Statement) => Effect.Effect<SqlRows, ClusterStorageError>
  /** One durable transaction, which returns the rows of its last statement. With `erases`, the file keeps no deleted bytes. */
  readonly write: (
    statements: ReadonlyArray<Statement>,
    erases?: boolean
  ) => Effect.Effect<SqlRows, ClusterStorageError>
}

/** Null, the default, on a node that has no such storage. */
export class PlayerDatabase extends Context.Reference<PlayerDatabase>()("hostless/PlayerDatabase", {
  defaultValue: (): PlayerDatabaseService | null => null
}) {}
