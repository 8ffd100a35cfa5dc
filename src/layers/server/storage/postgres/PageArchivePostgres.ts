/** A `PageArchive` in the table `hostless_files`. A server runs without it, so no failure here is fatal. */
import { Effect, Layer, Logger, LogLevel } from "effect"
import type { ClusterStorageError } from "../../../../services/cluster/ClusterStorage.ts"
import { keptDays, PageArchive, PageArchiveError } from "../../../../services/http/PageArchive.ts"
import { grantDefaultReads } from "../../../../upgrade/Postgres.ts"
import { retry } from "../../../network/queues/Retry.ts"
import { answerWithinMs, connector } from "./PostgresConnect.ts"
import { codeOf, insufficientPrivilege, isFromServer, problemOf } from "./PostgresErrors.ts"
import { revokeDefaultGrants } from "./PostgresGrants.ts"
import { Pool, type Rows } from "./PostgresPool.ts"
import { resolve } from "./PostgresSettings.ts"
import { base64, type Statements, withValues } from "./PostgresValues.ts"

const transferWithinMs = 30_000
const undefinedTable = "42P01"

/** The comment marks a table whose grants are settled, so that an administrator's later changes stay. */
const mark = "COMMENT ON TABLE hostless_files IS 'The files of the pages that hostless serves to players.'"
const findTable = `
  SELECT obj_description(oid, 'pg_class') IS NULL AND pg_has_role(relowner, 'USAGE') AS "needsReads"
  FROM pg_class WHERE oid = to_regclass('hostless_files')`
const createTable = "CREATE TABLE IF NOT EXISTS hostless_files (cluster text, name text, digest text NOT NULL, "
  + "bytes bytea NOT NULL, renewed timestamptz NOT NULL, PRIMARY KEY (cluster, name))"

/** Servers write in turn, so they cannot deadlock. None waits for a replica, because a lost file is stored again. */
const beforeWrite = "SET LOCAL synchronous_commit = local; SELECT pg_advisory_xact_lock(hashtext('hostless_files'));"

const text = (value: string): string => `convert_from(decode('${base64(value)}', 'base64'), 'UTF8')`
const hashes = (all: ReadonlyArray<string>): string => `'{${all.join()}}'::text[]`

const errorOf = (error: unknown): PageArchiveError => {
  const advice = `. Run this as an administrator, with the server's role for ROLE: ${createTable}; `
    + "GRANT SELECT, INSERT, UPDATE, DELETE ON hostless_files TO ROLE;"
  return new PageArchiveError({
    detail: problemOf(error).message + (codeOf(error) === insufficientPrivilege ? advice : ""),
    isTransient: !isFromServer(error)
  })
}

/** It has one connection of its own, so that a download never delays a journal. */
export const layer = (url: string, clusterName: string): Layer.Layer<PageArchive, ClusterStorageError> =>
  Layer.scoped(
    PageArchive,
    Effect.gen(function*() {
      // The cluster's storage already warns about this address.
      const settings = yield* Logger.withMinimumLogLevel(resolve(url), LogLevel.Error)
      const clock = yield* Effect.clock
      const inTurn = yield* Effect.makeSemaphore(1)
      const connect = async () => connector((await import("pg")).default, settings)()
      const pool = yield* Effect.acquireRelease(
        Effect.sync(() => new Pool(connect, () => clock.unsafeCurrentTimeMillis())),
        (opened) => Effect.sync(() => opened.close())
      )
      const run = (statements: Statements, withinMs = answerWithinMs): Effect.Effect<Rows, unknown> =>
        Effect.tryPromise({ try: () => pool.run("write", statements, withinMs), catch: (error) => error }).pipe(
          Effect.uninterruptible,
          // The connection is idle for long, and a firewall may have dropped it.
          retry({ times: 1, until: isFromServer }),
          inTurn.withPermits(1),
          Effect.disconnect
        )
      const cluster = text(clusterName)
      const own = `cluster = ${cluster}`

      return {
        renew: (files) =>
          Effect.gen(function*() {
            const [table] = yield* run(findTable)
            if (table === undefined) yield* run(`${beforeWrite}${createTable};${revokeDefaultGrants};${mark}`)
            else if (table["needsReads"]) yield* run(`${beforeWrite}${grantDefaultReads};${mark}`)
            const isCurrent = `name || digest = ANY (${hashes(files.map(({ digest, name }) => name + digest))})`
            const rows = yield* run(
              `${beforeWrite}
              DELETE FROM hostless_files WHERE ${own} AND renewed < now() - interval '${keptDays} days' AND NOT ${isCurrent};
              UPDATE hostless_files SET renewed = now() WHERE ${own} AND ${isCurrent} RETURNING name`,
              transferWithinMs
            )
            return rows.map(({ name }) => String(name))
          }).pipe(Effect.mapError(errorOf)),
        store: ({ digest, name }, bytes) =>
          run(
            withValues((bind) => `${beforeWrite}
            INSERT INTO hostless_files VALUES (${cluster}, '${name}', '${digest}', decode(${
              bind(base64(bytes))
            }, 'base64'), now())
            ON CONFLICT (cluster, name) DO UPDATE SET (digest, bytes, renewed) = (excluded.digest, excluded.bytes, now())`),
            transferWithinMs
          ).pipe(Effect.mapError(errorOf)),
        find: (names) =>
          run(`SELECT name, digest FROM hostless_files WHERE ${own} AND name = ANY (${hashes(names)})`).pipe(
            Effect.map((rows) => rows.map(({ digest, name }) => ({ name: String(name), digest: String(digest) }))),
            Effect.catchAll((error) => codeOf(error) === undefinedTable ? Effect.succeed([]) : errorOf(error))
          ),
        read: ({ digest, name }) =>
          run(
            `SELECT bytes FROM hostless_files WHERE ${own} AND name = '${name}' AND digest = ${text(digest)}`,
            transferWithinMs
          ).pipe(Effect.mapBoth({ onSuccess: ([row]) => row ? row["bytes"] as Uint8Array : null, onFailure: errorOf }))
      }
    })
  )
