/** The players' and the replays' part of `hostless rehearse`. Both are tried in the form that a backup has. */
import { Clock, Effect, Either, type Scope, Stream } from "effect"
import { existsSync } from "node:fs"
import { describe } from "../../../core/data/text/Thrown.ts"
import { attempt, Failed } from "../../../core/host/faults/TimeLimit.ts"
import { decodeFrames } from "../../../core/storage/replays/ReplayFrames.ts"
import { framesFor } from "../../../core/storage/replays/ReplayReading.ts"
import { convertedFrames } from "../../../games/form/Replays.ts"
import type { AnyGame } from "../../../games/Game.ts"
import * as ReplayBackup from "../../../layers/hosting/replays/ReplayBackup.ts"
import * as PlayerBackup from "../../../layers/server/players/PlayerBackup.ts"
import * as PlayerLines from "../../../layers/server/players/PlayerLines.ts"
import { problemOf } from "../../../layers/server/players/PlayerRows.ts"
import * as ReplayDatabasePostgres from "../../../layers/server/replays/ReplayDatabasePostgres.ts"
import * as EmbeddedCopies from "../../../layers/server/storage/embedded/EmbeddedCopies.ts"
import { fileIn } from "../../../layers/server/storage/embedded/SqliteName.ts"
import * as PostgresDatabase from "../../../layers/server/storage/postgres/PostgresDatabase.ts"
import * as PostgresSnapshot from "../../../layers/server/storage/postgres/PostgresSnapshot.ts"
import type { BackupPage } from "../../../protocol/BackupCalls.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { pagesOf } from "./BackupPages.ts"
import { count } from "./Progress.ts"

export type Pages = Stream.Stream<BackupPage, string>
export type Tables = Readonly<Record<"players" | "replays", Pages>>

type Opened<A> = Effect.Effect<A | null, ClusterStorageError, Scope.Scope>

const namedMax = 10

const tablesOver = (
  cluster: string,
  players: Opened<Parameters<typeof PlayerBackup.page>[0]>,
  replays: Opened<Parameters<typeof ReplayBackup.page>[0]>
): Tables => {
  const purpose = "rehearsal"
  const paged = <A>(
    opened: Opened<A>,
    page: (reader: A, after: string | null) => Effect.Effect<BackupPage, ClusterStorageError>
  ): Pages =>
    Stream.unwrapScoped(
      Effect.map(opened, (reader) => reader === null ? Stream.empty : pagesOf((after) => page(reader, after)))
    ).pipe(Stream.mapError(({ detail }) => detail))
  return {
    players: paged(
      players,
      (reader, after) => PlayerBackup.page(reader, cluster, { store: "players", after, purpose })
    ),
    replays: paged(replays, (read, after) =>
      Effect.flatMap(
        Clock.currentTimeMillis,
        (nowMs) => ReplayBackup.page(read, cluster, { store: "replays", after, purpose }, nowMs)
      ))
  }
}

export const inDirectory = (directory: string, game: AnyGame, cluster: string): Tables => {
  const file = fileIn(directory, game.name, cluster)
  return tablesOver(
    `${game.name}/${cluster}`,
    existsSync(file) ? EmbeddedCopies.players(file) : Effect.succeed(null),
    EmbeddedCopies.replays(file)
  )
}

export const inDatabase = (url: string, game: AnyGame, cluster: string): Tables => {
  const name = `${game.name}/${cluster}`
  const database = PostgresDatabase.make(url, "read-only")
  return tablesOver(
    name,
    Effect.map(Effect.flatMap(database, (one) => PostgresSnapshot.take(one, name)), ({ players }) => players),
    Effect.flatMap(database, ReplayDatabasePostgres.readerOf)
  )
}

const linesIn = (pages: Pages): Stream.Stream<string, string> =>
  Stream.mapConcatEffect(
    pages,
    ({ lines, unreadable: [first] }) => first === undefined ? Effect.succeed(lines) : Effect.fail(first.detail)
  )

export interface RehearsedPlayers {
  readonly count: number
  readonly failures: number
  /** The first few. */
  readonly failed: ReadonlyArray<{ readonly account: string; readonly problem: string }>
}

/** Tries the game's `savedMigrations`, `Saved` and `leaderboards` on every player's data. */
export const rehearsePlayers = (game: AnyGame, pages: Pages): Effect.Effect<RehearsedPlayers, string> =>
  Stream.runFold(linesIn(pages), { count: 0, failures: 0, failed: [] } as RehearsedPlayers, (sum, line) => {
    const row = PlayerLines.lineIn(line)
    if (!("hostlessPlayer" in row) || row.saved === null) return sum
    const problem = problemOf(game.remembers!, row)
    return problem === null ? { ...sum, count: sum.count + 1 } : {
      count: sum.count + 1,
      failures: sum.failures + 1,
      failed: [...sum.failed, { account: row.account, problem }].slice(0, namedMax)
    }
  })

export const describePlayers = ({ count: tried, failed, failures }: RehearsedPlayers): string =>
  [
    `\nThe saved data of ${count(tried, "players")} was tried, and ${failures} would fail.`,
    ...failed.map(({ account, problem }) => `  ${JSON.stringify(account)}: ${problem}`)
  ].join("\n")

export interface RehearsedReplays {
  /** The replays of other versions. */
  count: number
  /** Those that the game has no `replays.convert` for, or that a later version has recorded. */
  hidden: number
  failures: number
  /** The first few. */
  readonly failed: Array<{ readonly id: string; readonly problem: string }>
}

const conversionProblem = (game: AnyGame, { players }: ReplayBackup.ReplayLine, piece: ReplayBackup.PieceLine) => {
  const result = attempt(() => {
    for (const seat of [null, ...players.map((one) => one.seat as SeatId)]) {
      convertedFrames(game, decodeFrames(framesFor([piece], null, seat)), piece.version)
    }
  }, "long")
  return result instanceof Failed ? describe(result.thrown, 0) : null
}

/** Tries the game's `replays.convert` on the start of every replay that another version has recorded. */
export const rehearseReplays = Effect.fnUntraced(function*(game: AnyGame, pages: Pages) {
  const sum: RehearsedReplays = { count: 0, hidden: 0, failures: 0, failed: [] }
  let replay: ReplayBackup.ReplayLine | null = null
  let parts: Array<Uint8Array> = []
  const add = (line: ReplayBackup.ReplayLine | ReplayBackup.PieceLine): void => {
    if ("hostlessReplay" in line) {
      const versions = [line.version, line.oldestVersion]
      const isOther = versions.some((one) => one !== game.version)
      const isHidden = Math.max(...versions) > game.version || game.definition.replays?.convert === undefined
      sum.count += Number(isOther)
      sum.hidden += Number(isOther && isHidden)
      replay = isOther && !isHidden ? line : null
      parts = []
      return
    }
    parts.push(line.bytes)
    if (replay === null || line.offset + line.bytes.length < line.length || line.version === game.version) return
    const problem = conversionProblem(game, replay, { ...line, bytes: Buffer.concat(parts) })
    if (problem !== null && sum.failures++ < namedMax) sum.failed.push({ id: line.id, problem })
  }
  yield* Stream.runForEach(
    linesIn(pages),
    (line) => Either.mapBoth(ReplayBackup.lineIn(line), { onLeft: () => "A replay cannot be read.", onRight: add })
  )
  return sum
})

export const describeReplays = ({ count: tried, failed, failures, hidden }: RehearsedReplays): string =>
  tried === 0 ? "" : [
    `\nOf ${count(tried, "replays")} from other versions, ${hidden} would not be shown, and ${failures} would fail.`,
    ...failed.map(({ id, problem }) => `  ${id}: ${problem}`)
  ].join("\n")
