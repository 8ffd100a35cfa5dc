/** The players' part of `backup`, `restore` and `rehearse`. */
import { Chunk, Console, Effect, Option, Stream } from "effect"
import { existsSync } from "node:fs"
import { sql } from "../../../core/storage/Sql.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { problemOf, rowIn } from "../../../layers/host/players/PlayerRows.ts"
import { expandHome } from "../../../layers/network/identity/UserPath.ts"
import { type PlayerRow, PlayerTables } from "../../../layers/storage/players/PlayerTables.ts"
import * as PlayerDatabasePostgres from "../../../layers/storage/postgres/PlayerDatabasePostgres.ts"
import * as ClusterStorageSqlite from "../../../layers/storage/sqlite/ClusterStorageSqlite.ts"
import { copyOf } from "../../../layers/storage/sqlite/SqliteCopy.ts"
import { fileIn } from "../../../layers/storage/sqlite/SqliteName.ts"
import { complain, connect, type Connection } from "./Calling.ts"

const playersPerPage = 256
const namedMax = 10

export const countPlayers = (count: number): string => `${count.toLocaleString("en")} player${count === 1 ? "" : "s"}`

export const playerPages = (ask: Connection): Stream.Stream<ReadonlyArray<string>, string> =>
  Stream.paginateEffect(
    null as string | null,
    (after) => Effect.map(ask("backup-players", { after }), ({ next, players }) => [players, Option.fromNullable(next)])
  )

export const restorePlayers = Effect.fnUntraced(function*(ask: Connection, lines: Stream.Stream<string, string>) {
  const taken: Array<string> = []
  let count = 0
  yield* Stream.runForEach(
    Stream.grouped(lines, playersPerPage),
    (page) =>
      Effect.map(ask("restore-players", { players: Chunk.toReadonlyArray(page) }), (answer) => {
        count += page.length - answer.taken.length
        taken.push(...answer.taken)
      })
  )
  if (count > 0) yield* Console.log(`Restored the data of ${countPlayers(count)}.`)
  if (taken.length === 0) return
  const some = taken.slice(0, namedMax).map((account) => JSON.stringify(account)).join(", ")
  yield* complain(
    `Not restored, because they already have other data on these servers: ${
      countPlayers(taken.length)
    }, such as ${some}.`
  )
})

type Place = { readonly server: Parameters<typeof connect>[0] } | { readonly database: string } | {
  readonly directory: string
}

/** Null if nothing has been stored there. */
const databaseAt = Effect.fnUntraced(
  function*(place: Exclude<Place, { server: unknown }>, game: string, cluster: string) {
    if ("directory" in place) {
      const file = fileIn(expandHome(place.directory), game, cluster)
      return existsSync(file) ? yield* ClusterStorageSqlite.players({ file: yield* copyOf(file) }) : null
    }
    const database = yield* PlayerDatabasePostgres.make(place.database, true)
    const [found] = yield* database.read(sql`SELECT to_regclass('hostless_players') AS name`)
    return found!["name"] === null ? null : database
  }
)

const rowsAt = ({ name }: AnyGame, cluster: string, place: Place): Stream.Stream<PlayerRow, string> =>
  "server" in place
    ? Stream.unwrapScoped(Effect.map(connect(place.server), playerPages)).pipe(
      Stream.mapConcat((lines) => lines.map((line) => rowIn(line)))
    )
    : Stream.unwrapScoped(
      Effect.map(
        databaseAt(place, name, cluster),
        (database) =>
          database === null ? Stream.empty : Stream.paginateChunkEffect("", (after) =>
            Effect.map(
              new PlayerTables(database, `${name}/${cluster}`).page(after, playersPerPage),
              (rows) => [Chunk.fromIterable(rows), Option.fromNullable(rows.at(-1)?.digest)]
            ))
      )
    ).pipe(Stream.mapError(({ detail }) => detail))

export interface RehearsedPlayers {
  readonly count: number
  readonly failures: number
  /** The first few. */
  readonly failed: ReadonlyArray<{ readonly account: string; readonly problem: string }>
}

/** Tries the game's `savedMigrations`, `Saved` and `leaderboards` on every player's data. */
export const rehearsePlayers = (
  game: AnyGame,
  cluster: string,
  place: Place
): Effect.Effect<RehearsedPlayers, string> =>
  Stream.runFold(
    Stream.filter(rowsAt(game, cluster, place), ({ saved }) => saved !== null),
    { count: 0, failures: 0, failed: [] } as RehearsedPlayers,
    ({ count, failed, failures }, row) => {
      const problem = problemOf(game.remembers!, row)
      return problem === null ? { count: count + 1, failed, failures } : {
        count: count + 1,
        failures: failures + 1,
        failed: [...failed, { account: row.account, problem }].slice(0, namedMax)
      }
    }
  )

export const describePlayers = (players: RehearsedPlayers | undefined): string =>
  players === undefined ? "" : [
    `\nThe saved data of ${countPlayers(players.count)} was tried, and ${players.failures} would fail.`,
    ...players.failed.map(({ account, problem }) => `  ${JSON.stringify(account)}: ${problem}`)
  ].join("\n")
