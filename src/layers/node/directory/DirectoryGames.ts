/** The games in a data directory: in embedded storages, in the Raft storages that they replace, and in the files of a peer. */
import { Clock, Effect, type Scope, Stream } from "effect"
import { existsSync } from "node:fs"
import { readdir } from "node:fs/promises"
import { basename, join } from "node:path"
import type { RoomState } from "../../../core/room/Room.ts"
import type { SqlRows } from "../../../core/storage/Sql.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { ClusterStorageError, StoredGames } from "../../../services/cluster/ClusterStorage.ts"
import { expandHome } from "../../network/identity/UserPath.ts"
import * as WholeFile from "../../network/identity/WholeFile.ts"
import * as ClusterStorageSqlite from "../../server/storage/embedded/ClusterStorageSqlite.ts"
import * as EmbeddedCopies from "../../server/storage/embedded/EmbeddedCopies.ts"
import { fileIn } from "../../server/storage/embedded/SqliteName.ts"
import { findPlayer, findReplay } from "../../server/storage/GameTraces.ts"
import { statesIn } from "../../server/storage/JournalStates.ts"
import * as OtherGames from "../../server/storage/OtherGames.ts"
import { refused } from "../../server/storage/StoredForms.ts"
import { copyOf } from "../../sqlite/SqliteCopy.ts"
import type { Failure, Source } from "./GameSource.ts"
import { peerFolders } from "./PeerFolders.ts"

export interface Options extends Pick<ClusterStorageSqlite.Options, "thread"> {
  readonly dataDir: string
  readonly game: AnyGame
  readonly cluster: string
}

/** Both parts of `GAME-CLUSTER` may have hyphens, so the hash decides. It cannot if the cluster's name has lost characters. */
const gameOfFile = (name: string, { cluster, game }: Options): string => {
  const stem = name.replace(/-[\da-f]{8}\.sqlite$/, "")
  const prefixes = Array.from(stem.matchAll(/-/g), ({ index }) => stem.slice(0, index))
  const fits = (prefix: string): boolean =>
    [cluster, stem.slice(prefix.length + 1)].some((one) => basename(fileIn("", prefix, one)) === name)
  return prefixes.find(fits) ?? (prefixes.includes(game.name) ? game.name : prefixes.at(-1) ?? stem)
}

/** Another server may be using its file, so that is read from a copy. */
const ofEmbedded = (options: Options, name: string): Source => {
  const { cluster, dataDir, game, thread } = options
  const path = join(dataDir, name)
  const opened = path === fileIn(dataDir, game.name, cluster) ? Effect.succeed(path) : copyOf(path)
  const journals = Stream.unwrapScoped(Effect.map(opened, (file) => ClusterStorageSqlite.scan({ file, thread })))
  return { game: gameOfFile(name, options), file: path, rooms: statesIn(Stream.map(journals, ([, rows]) => rows)) }
}

/** A voter's directory is named after its game and cluster. */
const ofVoter = ({ cluster, dataDir }: Options, name: string): ReadonlyArray<Source> => {
  const game = name.slice(0, Math.max(0, name.indexOf(encodeURIComponent(`-${cluster}-`))))
  if (game === "" || !existsSync(join(dataDir, name, "runners"))) return []
  const journals = Effect.promise(() => import("../../../upgrade/runners/Conversion.ts")).pipe(
    Effect.flatMap(({ peek }) => peek(dataDir, { game, cluster })),
    Effect.map((contents) => contents?.rooms.map(({ rows }) => rows) ?? [])
  )
  return [{ game, rooms: statesIn(Stream.fromIterableEffect(journals)) }]
}

/** Only a directory that a peer has used needs the readers of its files. */
const peerGames = Effect.promise(() => import("./PeerGames.ts"))

const markOf = (game: string): string => `${game}.shared`

const make = Effect.fnUntraced(
  function*(given: Options): Effect.fn.Return<StoredGames<RoomState | null>, Failure> {
    const dataDir = expandHome(given.dataDir)
    const options = { ...given, dataDir }
    const attempt = <A>(run: () => Promise<A>): Effect.Effect<A, ClusterStorageError> =>
      Effect.tryPromise({
        try: run,
        catch: (error) =>
          refused(
            `Cannot use ${dataDir} (${(error as Error).message}). Choose a directory that this user can write to.`
          )
      })
    const entries = existsSync(dataDir) ? yield* attempt(() => readdir(dataDir)) : []
    const hasPeer = entries.some((name) => peerFolders.includes(name))
    const sources: ReadonlyArray<Source> = [
      ...entries.filter((name) => /-[\da-f]{8}\.sqlite$/.test(name)).map((name) => ofEmbedded(options, name)),
      ...entries.flatMap((name) => ofVoter(options, name)),
      ...hasPeer ? yield* (yield* peerGames).sourcesIn(dataDir, options.game) : []
    ]
    /** A file that cannot be read may hold anything. */
    const hasRows = (
      game: string,
      find: (file: string) => Effect.Effect<SqlRows, ClusterStorageError, Scope.Scope>
    ): Effect.Effect<boolean> =>
      Effect.exists(
        sources.flatMap((source) => source.game === game ? source.file ?? [] : []),
        (file) =>
          Effect.scoped(Effect.match(find(file), { onSuccess: ({ length }) => length > 0, onFailure: () => true }))
      )
    const nowMs = yield* Clock.currentTimeMillis
    return {
      place: given.dataDir,
      names: Effect.succeed([...new Set(sources.map(({ game }) => game))]),
      rooms: (name) =>
        Stream.flatMap(
          Stream.fromIterable(sources.filter(({ game }) => game === name)),
          ({ rooms }) => Stream.orElseSucceed(rooms, () => null)
        ),
      hasPlayers: (game) =>
        hasRows(
          game,
          (file) =>
            Effect.flatMap(
              EmbeddedCopies.players(file, given.thread),
              (one) => one?.read(findPlayer(game)) ?? Effect.succeed([])
            )
        ),
      hasReplays: (game) =>
        hasRows(
          game,
          (file) =>
            Effect.flatMap(
              EmbeddedCopies.replays(file, given.thread),
              (read) => read?.(findReplay(game, nowMs)) ?? Effect.succeed([])
            )
        ),
      isShared: (game) => Effect.succeed(entries.includes(markOf(game))),
      share: (games) =>
        Effect.forEach(games, (game) => attempt(() => WholeFile.replace(dataDir, markOf(game), "")), { discard: true })
    }
  },
  Effect.mapError(({ detail }) => refused(detail))
)

/** See `OtherGames.check`. */
export const check = (options: Options, newGame: string | undefined): Effect.Effect<void, ClusterStorageError> =>
  Effect.flatMap(make(options), (games) => OtherGames.check(games, options.game.name, newGame))
