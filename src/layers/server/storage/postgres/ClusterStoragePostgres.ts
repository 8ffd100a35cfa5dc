/**
 * `ClusterStorage` in PostgreSQL. The registry is one row, updated by compare-and-set. A transaction takes its locks within one
 * message and nothing is tied to a connection, so a paused runner blocks nobody, a database restart loses nothing, and
 * a pooler may sit in between.
 */
import { Clock, Effect, Layer, Schedule } from "effect"
import { apply, empty } from "../../../../core/cluster/Registry.ts"
import { keepsTime } from "../../../../core/room/RoomTime.ts"
import { isLargeRow } from "../../../../protocol/JournalLimits.ts"
import { type Command, type JournalRow, JournalRows } from "../../../../protocol/Registry.ts"
import {
  ClusterStorage,
  ClusterStorageError,
  type ClusterStorageService,
  type StorageContents,
  type StoredGames
} from "../../../../services/cluster/ClusterStorage.ts"
import { CurrentGame } from "../../../../services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../../services/node/ClusterConfig.ts"
import { supervised } from "../../../../services/node/Supervisor.ts"
import { nonce } from "../../../network/links/LinkPlace.ts"
import { retry } from "../../../network/queues/Retry.ts"
import { cleanUp } from "../Cleanup.ts"
import { type FoundRow, type ListedRow, readersOf } from "../StoredForms.ts"
import * as PlayerDatabasePostgres from "./PlayerDatabasePostgres.ts"
import * as PostgresDatabase from "./PostgresDatabase.ts"
import { lackOf } from "./PostgresErrors.ts"
import * as PostgresFence from "./PostgresFence.ts"
import * as PostgresGames from "./PostgresGames.ts"
import * as PostgresKeys from "./PostgresKeys.ts"
import * as PostgresSnapshot from "./PostgresSnapshot.ts"
import { statementsOf } from "./PostgresStatements.ts"

export interface Options {
  /**
   * An address as for `psql`: `postgres://USER:PASSWORD@HOST:PORT/DATABASE`, or `host=HOST user=USER …`. The `PG*`
   * variables supply what it leaves out. See docs/postgresql.md.
   */
  readonly url: string
  /**
   * How long rooms keep running while the database is unreachable. See `ClusterStorage`.
   * @default 60_000
   */
  readonly outageMs?: number | undefined
}

const cleanUpWithinMs = 60_000
const fillWithinMs = 120_000

const read = readersOf(
  "PostgreSQL",
  "The tables hostless_registry and hostless_journal contain data that this release cannot read. Use another --cluster."
)
const asRows = read.checked(JournalRows)

/**
 * Requires the `pg` package. Fails if the address can never work or the database refuses access. If the database is
 * merely unreachable, the layer starts and callers retry. Nothing is committed until `admit` has succeeded once.
 */
export const layer = (
  { outageMs = 60_000, url }: Options,
  admit: (games: StoredGames<ReadonlyArray<JournalRow>>) => Effect.Effect<void, ClusterStorageError> = () => Effect.void
) =>
  Layer.scoped(
    ClusterStorage,
    Effect.gen(function*() {
      const [game, { cluster }] = yield* Effect.all([CurrentGame, ClusterConfig])
      const database = yield* PostgresDatabase.make(url, keepsTime(game) ? "listings" : "journals")
      const { isTransferring, lane, quote } = database
      const lifetimeMs = keepsTime(game) ? game.lifetime?.roomMs ?? 0 : null
      const clusterName = `${game.name}/${cluster}`
      const sql = statementsOf(quote, clusterName, nonce(), lifetimeMs)
      const versions = [game.version, ...Object.keys(game.migrations ?? {}).map(Number)]
      // Each operation has its own lane, so one that is blocked cannot hold up the others.
      const run = {
        registry: lane("read", 2),
        journal: lane("read", 3),
        listings: lane("read", 1),
        commit: lane("write", 1),
        append: lane("write", 1),
        upload: lane("write", 1),
        probe: lane("write", 1),
        cleanUp: lane("write", 1, cleanUpWithinMs)
      }
      const laneFor = (rows: ReadonlyArray<JournalRow>) => rows.some(isLargeRow) ? run.upload : run.append

      let last = empty
      const registry = Effect.gen(function*() {
        const before = last
        const [row] = yield* run.registry(sql.registry(before.version))
        last = row === undefined ? empty : row["registry"] === null ? before : yield* read.registry(row["registry"])
        return last
      })
      let isAdmitted = false
      const admission = Effect.map(admit(PostgresGames.make(database)), () => isAdmitted = true)
      yield* Effect.catchIf(Effect.zipRight(registry, admission), ({ reason }) => reason === "away", () => Effect.void)
      // Reading the registry first ensures that the rooms of a newer release are never deleted.
      const deleteSome = Effect.zipRight(retry(registry, Schedule.spaced(1_000)), run.cleanUp(sql.cleanUp(versions)))
      yield* supervised("expired room cleanup", cleanUp(Effect.map(deleteSome, ([row]) => Number(row!["count"]))))

      const appendAny = (group: string, rows: ReadonlyArray<JournalRow>) =>
        Effect.map(laneFor(rows)(sql.append(group, rows)), ([row]) => row!["count"] === rows.length)

      const commit = Effect.fnUntraced(function*(command: Command) {
        // The cached registry is almost always current. Trying it first saves a round trip during a takeover.
        for (let before = last, isFresh = false;; isFresh = true) {
          const next = apply(before, command)
          if (next === before ? isFresh : (yield* run.commit(sql.commit(next))).length > 0) {
            last = next
            return next
          }
          before = yield* registry
        }
      })

      let restoredAtMs: number | null = null
      const noteRestore = Effect.gen(function*() {
        const nowMs = Math.round(yield* Clock.currentTimeMillis)
        const [row] = yield* run.commit(sql.noteRestore(nowMs))
        restoredAtMs = Number(row!["restoredAtMs"])
        if (restoredAtMs === nowMs) yield* commit({ _tag: "restored", joined: last.joined })
      })

      return {
        isExclusive: false,
        outageMs,
        isTransferring,
        registry,
        commit: Effect.fnUntraced(function*(command) {
          if (!isAdmitted) yield* admission
          if (restoredAtMs === null) yield* noteRestore
          return yield* commit(command)
        }),
        keys: PostgresKeys.over({ read: run.registry, write: run.probe }, quote, clusterName),
        players: {
          exist: Effect.map(run.listings(PostgresSnapshot.findPlayerTables), ([row]) => row!["exist"] === true),
          open: PlayerDatabasePostgres.make(url, clusterName),
          fence: (forMs) => Effect.asVoid(run.commit(PostgresFence.fencing(quote, clusterName, forMs)))
        },
        snapshot: PostgresSnapshot.take(database, clusterName),
        append: (group, rows) => {
          const plain = sql.appendPlain(group, rows)
          if (plain === null) return appendAny(group, rows)
          return Effect.flatMap(
            laneFor(rows)(plain),
            (stored) => stored.length === rows.length ? Effect.succeed(true) : appendAny(group, rows)
          )
        },
        journal: (group, room) =>
          Effect.flatMap(
            run.journal(sql.journal(group, room)),
            (rows) => asRows(rows.map((row) => ({ ...row, bytes: Buffer.from(row["bytes"] as string, "base64") })))
          ),
        probe: Effect.gen(function*() {
          const detail = lackOf(yield* run.probe(sql.probeRegistry))
          yield* detail === null ? run.probe(sql.probeJournal) : new ClusterStorageError({ reason: "away", detail })
        }),
        rooms: {
          groups: Effect.flatMap(run.journal(sql.groups), (rows) => read.groups(rows.map(({ name }) => name))),
          transfer: (transfer) =>
            Effect.map(laneFor([transfer.row])(sql.transfer(transfer)), ([row]) => row!["count"] === 1),
          due: (query) =>
            lifetimeMs === null ? Effect.succeed([]) : Effect.flatMap(run.listings(sql.due(query)), read.due),
          names: (query) =>
            Effect.flatMap(run.listings(sql.names(query)), (rows) => read.names(rows.map(({ room }) => room))),
          listed: (accountId, after) =>
            Effect.flatMap(
              run.listings(sql.listed(accountId, after)),
              (rows) => read.listed(rows as unknown as ReadonlyArray<ListedRow>)
            ),
          search: (search) =>
            Effect.flatMap(
              run.listings(sql.search(search)),
              (rows) => read.page(rows as unknown as ReadonlyArray<FoundRow>, search.limit)
            ),
          purge: (purge) => Effect.map(laneFor(purge.rows)(sql.purge(purge)), ([row]) => row!["isDone"] === true),
          restoredAtMs: () => restoredAtMs ?? 0
        }
      } satisfies ClusterStorageService
    })
  )

/**
 * Stores the contents in one transaction. Returns false, and changes nothing, if the cluster already has a registry.
 * `clusterName` is the game's name, a slash and the cluster's name.
 */
export const fill = Effect.fnUntraced(function*(url: string, clusterName: string, contents: StorageContents) {
  const hasListings = contents.rooms.some(({ listing }) => listing !== null)
  const { lane, quote } = yield* PostgresDatabase.make(url, hasListings ? "listings" : "journals")
  const sql = statementsOf(quote, clusterName, nonce(), hasListings ? 0 : null)
  const [row] = yield* lane("write", 1, fillWithinMs)(sql.fill(contents))
  return row!["isDone"] === true
}, Effect.scoped)
