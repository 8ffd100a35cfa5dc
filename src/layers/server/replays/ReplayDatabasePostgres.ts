/** A `ReplayDatabase` in the cluster's PostgreSQL database. It connects when it is first used. */
import { Effect, Layer, Logger, LogLevel } from "effect"
import { sql, type SqlRows } from "../../../core/storage/Sql.ts"
import { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { ReplayDatabase, type ReplayDatabaseService } from "../../../services/storage/ReplayDatabase.ts"
import { schema, tableNames } from "../../hosting/replays/ReplayTables.ts"
import { bound } from "../storage/postgres/PlayerDatabasePostgres.ts"
import * as PostgresDatabase from "../storage/postgres/PostgresDatabase.ts"
import { revokeDefaultGrants } from "../storage/postgres/PostgresGrants.ts"

const withinMs = 30_000
/** A server cannot see this database's disk. */
const bytesMaxByDefault = 1_024 * 1024 * 1024

const findTables = `SELECT ${tableNames.map((name) => `to_regclass('${name}') IS NOT NULL`).join(" AND ")} AS "exist"`
const createTables = `SELECT pg_advisory_xact_lock(hashtext('hostless_replays')); ${schema}; ${revokeDefaultGrants}`

/** Other writes do not wait for the disk. This one does, and so makes those before it durable. */
const flush = "UPDATE hostless_replays SET bytes = bytes WHERE id = (SELECT id FROM hostless_replays LIMIT 1)"

/** For a tool that only looks. Null if the tables do not exist. */
export const readerOf = (
  { lane }: PostgresDatabase.Database
): Effect.Effect<ReplayDatabaseService["read"] | null, ClusterStorageError> => {
  const read = lane("read", 1, withinMs)
  return Effect.map(
    read(findTables),
    ([row]) => row!["exist"] === true ? (statement) => read(bound([statement])) : null
  )
}

const make = Effect.fnUntraced(function*(url: string, isRecorded: boolean) {
  // The cluster's storage already warns about this address.
  const { lane } = yield* Logger.withMinimumLogLevel(PostgresDatabase.make(url), LogLevel.Error)
  const read = lane("read", 1, withinMs)
  const write = lane("write", 1, withinMs)
  let exist = false

  /** A game that records nothing has no tables, unless another version of it has made them. */
  const run = Effect.fnUntraced(
    function*(request: Effect.Effect<SqlRows, ClusterStorageError>) {
      exist ||= (yield* read(findTables))[0]!["exist"] === true
      if (!exist && !isRecorded) return []
      if (!exist) yield* write(createTables)
      return yield* request
    },
    Effect.mapError(({ detail }) => {
      exist = false
      return new ClusterStorageError({ reason: "away", detail })
    })
  )

  return {
    read: (statement) => run(read(bound([statement]))),
    write: (statements) => Effect.asVoid(run(write(bound([sql`SET LOCAL synchronous_commit = off`, ...statements])))),
    scrub: Effect.asVoid(run(write(flush))),
    bytesMaxByDefault,
    spareBytes: Effect.succeed(Infinity)
  } satisfies ReplayDatabaseService
})

export const layer = (url: string, isRecorded: boolean): Layer.Layer<never, ClusterStorageError> =>
  Layer.scoped(ReplayDatabase, make(url, isRecorded))
