/** `PlayerDatabase` for a dev server, in a SQLite file that all its nodes share and that outlasts them. */
import { Effect, Layer } from "effect"
import { mkdirSync } from "node:fs"
import { dirname } from "node:path"
import type { DatabaseSync } from "node:sqlite"
import type { SqlRows, Statement } from "../../../core/storage/Sql.ts"
import { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { PlayerDatabase } from "../../../services/storage/PlayerDatabase.ts"
import { createPlayerTables } from "../players/PlayerSchema.ts"

const lockedWithinMs = 2_000

const open = (file: string): DatabaseSync => {
  mkdirSync(dirname(file), { recursive: true })
  const database = new (process.getBuiltinModule("node:sqlite").DatabaseSync)(file, { timeout: lockedWithinMs })
  database.exec(`PRAGMA synchronous = off; ${createPlayerTables}`)
  return database
}

const run = (database: DatabaseSync, { parts, values }: Statement): SqlRows =>
  database.prepare(parts.join("?")).all(...values)

const transaction = (database: DatabaseSync, statements: ReadonlyArray<Statement>): SqlRows => {
  database.exec("BEGIN IMMEDIATE")
  try {
    const rows = statements.map((statement) => run(database, statement))
    database.exec("COMMIT")
    return rows.at(-1) ?? []
  } finally {
    if (database.isTransaction) database.exec("ROLLBACK")
  }
}

/** The file is created at the first use. */
export const layer = (file: string): Layer.Layer<never> =>
  Layer.scoped(
    PlayerDatabase,
    Effect.gen(function*() {
      let database: DatabaseSync | undefined
      yield* Effect.addFinalizer(() => Effect.sync(() => database?.close()))
      const using = (use: (opened: DatabaseSync) => SqlRows): Effect.Effect<SqlRows, ClusterStorageError> =>
        Effect.try({
          try: () => {
            database ??= open(file)
            return use(database)
          },
          catch: (error) =>
            new ClusterStorageError({ reason: "away", detail: `Cannot use ${file}: ${(error as Error).message}.` })
        })
      return {
        read: (statement) => using((opened) => run(opened, statement)),
        write: (statements) => using((opened) => transaction(opened, statements))
      }
    })
  )
