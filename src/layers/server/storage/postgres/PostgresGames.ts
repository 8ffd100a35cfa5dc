/** The games in a database. That one shares it is a row of the registry's table, so it needs no further privilege. */
import { Clock, Effect, Stream } from "effect"
import type { Statement } from "../../../../core/storage/Sql.ts"
import type { JournalRow } from "../../../../protocol/Registry.ts"
import type { ClusterStorageError, StoredGames } from "../../../../services/cluster/ClusterStorage.ts"
import { findPlayer, findReplay } from "../GameTraces.ts"
import { bound } from "./PlayerDatabasePostgres.ts"
import type { Database } from "./PostgresDatabase.ts"
import * as PostgresReader from "./PostgresReader.ts"

/** A game's name has no spaces, so no cluster has this one. */
const markOf = (game: string): string => `shared by ${game}`

const findClusters = "SELECT cluster FROM hostless_registry WHERE cluster ~ '^[a-z0-9-]+/'"

const gameOf = (cluster: string): string => cluster.slice(0, cluster.indexOf("/"))

export const make = (database: Database): StoredGames<ReadonlyArray<JournalRow>> => {
  const { lane, quote } = database
  const read = lane("read", 1)
  const write = lane("write", 1)
  const clusters = Effect.map(
    Effect.suspend(() => read(findClusters)),
    (rows) => rows.map((row) => `${row["cluster"]}`)
  )
  const hasRows = (table: string, find: Statement): Effect.Effect<boolean, ClusterStorageError> =>
    Effect.flatMap(
      read(`SELECT to_regclass(${quote(table)}) AS name`),
      ([row]) =>
        row!["name"] === null ? Effect.succeed(false) : Effect.map(read(bound([find])), ({ length }) => length > 0)
    )
  return {
    place: "The database",
    names: Effect.map(clusters, (all) => [...new Set(all.map(gameOf))]),
    rooms: (game) =>
      Stream.fromIterableEffect(clusters).pipe(
        Stream.filter((cluster) => gameOf(cluster) === game),
        Stream.flatMap((cluster) => PostgresReader.scan(database, cluster)),
        Stream.map(([, rows]) => rows)
      ),
    hasPlayers: (game) => hasRows("hostless_players", findPlayer(game)),
    hasReplays: (game) =>
      Effect.flatMap(Clock.currentTimeMillis, (nowMs) => hasRows("hostless_replays", findReplay(game, nowMs))),
    isShared: (game) =>
      Effect.map(
        read(`SELECT cluster FROM hostless_registry WHERE cluster = ${quote(markOf(game))}`),
        (rows) => rows.length > 0
      ),
    share: (games) => {
      const rows = games.toSorted().map((game) => `(${quote(markOf(game))}, 0, 'true')`)
      return Effect.asVoid(write(`INSERT INTO hostless_registry VALUES ${rows} ON CONFLICT DO NOTHING`))
    }
  }
}
