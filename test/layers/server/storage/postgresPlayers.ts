import { Effect } from "effect"
import * as PlayerDatabasePostgres from "../../../../src/layers/server/storage/postgres/PlayerDatabasePostgres.ts"
import * as PostgresDatabase from "../../../../src/layers/server/storage/postgres/PostgresDatabase.ts"

/** The players' tables. As in a server, the registry's table is created first, because it holds their fence. */
export const playersIn = (url: string, cluster: string) =>
  PostgresDatabase.make(url, "journals").pipe(
    Effect.flatMap(({ lane }) => lane("write", 1)("SELECT 1")),
    Effect.scoped,
    Effect.zipRight(PlayerDatabasePostgres.make(url, cluster))
  )
