/** `PlayerDatabase` for a dev server, in a SQLite file that all its nodes share and that outlasts them. */
import { Effect, Layer } from "effect"
import { PlayerDatabase } from "../../../services/storage/PlayerDatabase.ts"
import * as SqliteWorker from "../../sqlite/SqliteWorker.ts"
import type { Operations } from "../../sqlite/StatementOperations.ts"
import { createPlayerTables } from "./PlayerSchema.ts"

const setup = `PRAGMA synchronous = off; ${createPlayerTables}`

/** The file is created at the first use. */
export const layer = (file: string): Layer.Layer<never> =>
  Layer.scoped(
    PlayerDatabase,
    Effect.map(SqliteWorker.make<Operations>({ kind: "statements", file, isShared: true, setup }), ({ ask }) => ({
      read: (statement) => ask("read", statement),
      write: (statements) => ask("write", statements)
    }))
  )
