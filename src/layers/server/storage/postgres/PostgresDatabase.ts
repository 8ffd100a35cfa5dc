/** Runs SQL on a database that has the cluster's tables, and decides which failures stop the runner. */
import { Effect, Runtime } from "effect"
import type { Access } from "../../../../core/cluster/StorageHealth.ts"
import { formats, tooNew } from "../../../../protocol/StoredFormat.ts"
import { ClusterStorageError } from "../../../../services/cluster/ClusterStorage.ts"
import { isMissing } from "../../../network/sockets/Missing.ts"
import * as Lane from "../../../sqlite/Lane.ts"
import { refused } from "../StoredForms.ts"
import { answerWithinMs, close, type Connection, connector } from "./PostgresConnect.ts"
import { codeOf, insufficientPrivilege, lackOf, Problem, problemOf } from "./PostgresErrors.ts"
import {
  findBorrowedPrivileges,
  findDefaultGrants,
  grantingOf,
  revocationOf,
  revokeDefaultGrants
} from "./PostgresGrants.ts"
import { createListings, findListings, missingListingPrivileges } from "./PostgresListings.ts"
import { preparePlayers } from "./PostgresPlayers.ts"
import { Pool, type Rows } from "./PostgresPool.ts"
import { preambleOf } from "./PostgresPreamble.ts"
import { resolve, type Settings } from "./PostgresSettings.ts"
import { createTables, findTables, missingPrivileges, readFormat } from "./PostgresStatements.ts"
import type { Statements } from "./PostgresValues.ts"

type Warn = (text: string, notes: Readonly<Record<string, unknown>>) => void
type Read = (statements: string) => Promise<Rows>

const oldestVersion = 14

const describeServer = `
  SELECT current_setting('server_version_num')::integer / 10000 AS version, current_setting('server_encoding') AS encoding`

const checkServer = async (read: Read, warn: Warn): Promise<void> => {
  const { encoding, version } = (await read(describeServer))[0]!
  if (Number(version) < oldestVersion) {
    warn(`PostgreSQL ${version} is not supported`, { advice: `Upgrade to PostgreSQL ${oldestVersion} or later.` })
  }
  if (encoding !== "UTF8" && encoding !== "SQL_ASCII") {
    warn("PostgreSQL's encoding cannot store every room's name", { encoding, advice: "Use a database in UTF8." })
  }
}

/** Servers that start together revoke in turn, because PostgreSQL fails concurrent changes of one table's grants. */
const lockGrants = "SELECT pg_advisory_xact_lock(hashtext('hostless_grants'));"

/** Revokes the grants that open the tables to other roles. Refuses to start if any of them remains. */
const closeTables = async (read: Read, write: Read, warn: Warn): Promise<void> => {
  const found = await read(findDefaultGrants)
  if (found.length === 0) return
  const sql = revocationOf(found.filter(({ delegate }) => delegate === null))
  // For a role that does not own a table, PostgreSQL may also report success and revoke nothing.
  await write(lockGrants + sql).catch((error: unknown) => {
    if (codeOf(error) !== insufficientPrivilege) throw error
  })
  const remaining = await read(findDefaultGrants)
  if (remaining.length > 0) {
    const statements = [...grantingOf(await read(findBorrowedPrivileges)), revocationOf(remaining)]
    throw refused(
      "Other PostgreSQL roles have access to the tables of hostless, which hold hidden state and account ids, and this "
        + `role cannot revoke it. Run this SQL as an administrator, then start again: ${statements.join(" ")}`
    )
  }
  warn("revoked other PostgreSQL roles' access to the rooms", {
    advice: "To let a backup role read the tables, grant it pg_read_all_data.",
    sql
  })
}

export type Run = (statements: Statements) => Effect.Effect<Rows, ClusterStorageError>

export type Database = Effect.Effect.Success<ReturnType<typeof make>>

/** Longer than a runner keeps an unused snapshot. */
const snapshotIdleMs = 120_000
/** How long a snapshot may keep the runner's own queries waiting before it is given up. */
const spareWithinMs = 1_000

const undefinedTable = "42P01"

const driver = Effect.tryPromise({
  try: async () => (await import("pg")).default,
  catch: (error) =>
    refused(isMissing(error, "pg") ? `PostgreSQL storage needs the pg package. Run "npm install pg".` : String(error))
})

/** What the caller does: it only reads, or it writes the journals, or their listings too, or only the players. */
type Use = "read-only" | "journals" | "listings" | "players"

/** Creates the tables only if they are missing, so a role that may not create any can use existing ones. */
const prepare = async (pool: Pool, use: Use, warn: Warn): Promise<void> => {
  const read = (statements: string): Promise<Rows> => pool.run("read", statements, answerWithinMs)
  const { hasData, hasFormat } = (await read(findTables))[0]!
  const format = hasFormat ? Number((await read(readFormat))[0]!["version"]) : 1
  const refusal = tooNew("The PostgreSQL storage", format, formats.postgres)
  if (refusal !== null) throw refused(refusal)
  if (use === "read-only" && !hasData) throw refused("This database has no tables of hostless. Check its address.")
  if (use === "read-only") return
  await checkServer(read, warn)
  const create = (tables: string): Promise<Rows> =>
    pool.run("write", `${tables};${revokeDefaultGrants}`, answerWithinMs)
  if (use === "players") return preparePlayers(read, (statements) => pool.run("write", statements, answerWithinMs))
  const needsListings = use === "listings"
  if (!hasData || !hasFormat) await create(createTables)
  if (needsListings && !(await read(findListings))[0]!["hasListings"]) await create(createListings)
  const lack = lackOf([...await read(missingPrivileges), ...needsListings ? await read(missingListingPrivileges) : []])
  if (lack !== null) throw new Problem(lack, true)
  await closeTables(read, (statements) => pool.run("write", statements, answerWithinMs), warn)
}

/** Logs each distinct warning once. */
const warningOnce: Effect.Effect<Warn> = Effect.map(Effect.runtime(), (runtime) => {
  const warned = new Set<string>()
  return (text, notes) => {
    const key = JSON.stringify([text, notes])
    if (!warned.has(key)) Runtime.runSync(runtime, Effect.annotateLogs(Effect.logWarning(text), notes))
    warned.add(key)
  }
})

/** Warns if the address asks for TLS but a connection does not prove the server's identity. */
const warningIfUnverified =
  (settings: Settings, connect: () => Promise<Connection>, warn: Warn) => async (): Promise<Connection> => {
    const connection = await connect()
    if (settings.asksForTls && connection.unverified !== null) {
      warn("PostgreSQL's certificate was not verified", {
        reason: connection.unverified,
        advice:
          "Anyone on the network path could pose as the database. Set sslmode=verify-full, with sslrootcert for " +
          "a private authority, or accept the risk with sslmode=no-verify."
      })
    }
    return connection
  }

/**
 * A mistake in the configuration, such as a wrong password, is a refusal until the database has worked once. After that
 * it counts as an outage: stopping every runner would end all games, and the restarted runners would fail too.
 */
export const make = Effect.fnUntraced(function*(address: string, use: Use = "journals") {
  const pg = yield* driver
  const settings = yield* resolve(address)
  const clock = yield* Effect.clock
  const warn = yield* warningOnce
  const connect = warningIfUnverified(settings, connector(pg, settings), warn)
  const pool = yield* Effect.acquireRelease(
    Effect.sync(() => new Pool(connect, () => clock.unsafeCurrentTimeMillis())),
    (opened) => Effect.sync(() => opened.close())
  )
  let prepared: Promise<void> | null = null
  let hasWorked = false

  const run = async (access: Access, statements: Statements, withinMs: number): Promise<Rows> => {
    prepared ??= prepare(pool, use, warn).catch((error: unknown) => {
      prepared = null
      throw error
    })
    await prepared
    hasWorked = true
    return pool.run(access, statements, withinMs)
  }

  const errorOf = (error: unknown): ClusterStorageError => {
    if (error instanceof ClusterStorageError) return error
    if (codeOf(error) === undefinedTable) prepared = null
    const { isMistake, message } = problemOf(error)
    return isMistake && !hasWorked
      ? refused(`${message}. Fix the database or the address in --storage.`)
      : new ClusterStorageError({ reason: "away", detail: message })
  }

  const lane = (access: Access, width: number, withinMs = answerWithinMs): Run => {
    const inTurn = Lane.make(width)
    return (statements) =>
      inTurn<Rows, ClusterStorageError>((finish) =>
        void run(access, statements, withinMs).then(
          (rows) => finish(Effect.succeed(rows)),
          (error: unknown) => finish(Effect.fail(errorOf(error)))
        )
      )
  }

  const attempt = <A>(request: () => Promise<A>): Effect.Effect<A, ClusterStorageError> =>
    Effect.tryPromise({ try: request, catch: errorOf })

  /** A connection of its own, whose queries all see one snapshot. Closing it ends the transaction. */
  const snapshot = Effect.gen(function*() {
    yield* attempt(() => run("read", "SELECT 1", answerWithinMs))
    const { client, searchPath } = yield* Effect.acquireRelease(
      attempt(connect),
      (opened) => Effect.sync(() => close(opened.client))
    )
    // The next query reports it.
    client.on("error", () => {})
    yield* attempt(() =>
      client.query(`BEGIN;${preambleOf({ kind: "snapshot", withinMs: snapshotIdleMs, searchPath })}`)
    )
    yield* Effect.mapError(attempt(() => run("read", "SELECT 1", spareWithinMs)), ({ detail }) =>
      refused(
        `${detail} while the backup holds a connection, so the backup was given up to let play continue. `
          + "If the servers connect through a pooler, give it one more connection."
      ))
    return (text: string, values: ReadonlyArray<unknown>): Effect.Effect<Rows, ClusterStorageError> =>
      attempt(async () => (await client.query(text, [...values])).rows)
  })

  return { lane, snapshot, quote: pg.escapeLiteral, isTransferring: (): boolean => pool.isTransferring }
})
