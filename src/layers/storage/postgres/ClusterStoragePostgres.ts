/**
 * `ClusterStorage` in PostgreSQL. The registry is one row, updated by compare-and-set. A transaction takes its locks within one
 * message and nothing is tied to a connection, so a paused runner blocks nobody, a database restart loses nothing, and
 * a pooler may sit in between.
 */
import { Clock, Effect, Either, Layer, Schedule, Schema } from "effect"
import { apply, empty } from "../../../core/cluster/Registry.ts"
import { keepsTime } from "../../../core/room/RoomTime.ts"
import { RoomId } from "../../../protocol/Ids.ts"
import { Listing } from "../../../protocol/Listing.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { DueRoom, JournalRows, ListedRoom, Registry, SearchPage, ShardGroup } from "../../../protocol/Registry.ts"
import { formats, tooNew, Versioned } from "../../../protocol/StoredFormat.ts"
import { decoder, guard } from "../../../protocol/Validation.ts"
import {
  ClusterStorage,
  ClusterStorageError,
  type ClusterStorageService
} from "../../../services/cluster/ClusterStorage.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import { nonce } from "../../network/links/LinkPlace.ts"
import { retry } from "../../network/queues/Retry.ts"
import * as PostgresDatabase from "./PostgresDatabase.ts"
import { lackOf, refused } from "./PostgresErrors.ts"
import type { Rows } from "./PostgresPool.ts"
import { keptDays, roomsPerCleanup, statementsOf } from "./PostgresStatements.ts"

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

const cleanUpEveryMs = 3_600_000
const cleanUpWithinMs = 60_000
const retryCleanUpAfterMs = 30_000

const checked = <A, I>(schema: Schema.Schema<A, I>) => {
  const decode = decoder(schema)
  const detail =
    "The tables hostless_registry and hostless_journal contain data that this release cannot read. Use another --cluster."
  return (value: unknown) => Either.mapLeft(decode(value), () => refused(detail))
}
const decodeRegistry = checked(Registry)
const asRows = checked(JournalRows)
const isVersioned = guard(Versioned)
const asGroups = checked(Schema.Array(ShardGroup))
const asDue = checked(Schema.Array(DueRoom))
const asNames = checked(Schema.Array(RoomId))
const asListed = checked(Schema.Array(ListedRoom))
const readListing = bodyReader(Listing)
const asPage = checked(SearchPage)

/** A damaged listing counts as missing, so that the room itself is read. */
const pageOf = (rows: Rows, limit: number): Either.Either<SearchPage, ClusterStorageError> =>
  asPage({
    found: rows.flatMap(({ group, listing: bytes, room }) => {
      const listing = bytes === null ? null : readListing(bytes as Uint8Array)
      return group === null ? [] : { group, room, ...(listing && { listing }) }
    }),
    next: [...new Set(rows.map(({ room }) => room))][limit - 1] ?? null
  })

const asRegistry = (value: unknown): Either.Either<Registry, ClusterStorageError> => {
  const detail = tooNew("The cluster registry in PostgreSQL", isVersioned(value) ? value.format : 1, formats.registry)
  return detail === null ? decodeRegistry(value) : Either.left(refused(detail))
}

/** Deletes expired rooms as soon as the database responds, and then every hour. `batch` returns how many it deleted. */
const cleanUp = Effect.fnUntraced(
  function*(registry: Effect.Effect<unknown, unknown>, batch: Effect.Effect<number, ClusterStorageError>) {
    for (let rooms = 0, hasFailed = false;;) {
      // Reading the registry first ensures that the rooms of a newer release are never deleted.
      yield* retry(registry, Schedule.spaced(1_000))
      const deleted = yield* Effect.either(batch)
      if (Either.isLeft(deleted)) {
        hasFailed = true
        yield* Effect.annotateLogs(Effect.logWarning("room cleanup failed"), { reason: deleted.left.detail })
        yield* Effect.sleep(retryCleanUpAfterMs)
        continue
      }
      rooms += deleted.right
      if (deleted.right === roomsPerCleanup) continue
      if (hasFailed) yield* Effect.logInfo("room cleanup recovered")
      if (rooms > 0) yield* Effect.annotateLogs(Effect.logInfo("expired rooms deleted"), { rooms, idle_days: keptDays })
      rooms = 0
      hasFailed = false
      yield* Effect.sleep(cleanUpEveryMs)
    }
  }
)

/**
 * Requires the `pg` package. Fails if the address can never work or the database refuses access. If the database is
 * merely unreachable, the layer starts and callers retry.
 */
export const layer = ({ outageMs = 60_000, url }: Options) =>
  Layer.scoped(
    ClusterStorage,
    Effect.gen(function*() {
      const [game, { cluster }] = yield* Effect.all([CurrentGame, ClusterConfig])
      const { lane, quote } = yield* PostgresDatabase.make(url, keepsTime(game) ? "listings" : "journals")
      const lifetimeMs = keepsTime(game) ? game.lifetime?.roomMs ?? 0 : null
      const sql = statementsOf(quote, `${game.name}/${cluster}`, nonce(), lifetimeMs)
      const versions = [game.version, ...Object.keys(game.migrations ?? {}).map(Number)]
      // Each operation has its own lane, so one that is blocked cannot hold up the others.
      const run = {
        registry: lane("read", 2),
        journal: lane("read", 3),
        listings: lane("read", 1),
        commit: lane("write", 1),
        append: lane("write", 1),
        probe: lane("write", 1),
        cleanUp: lane("write", 1, cleanUpWithinMs)
      }

      let last = empty
      const registry = Effect.gen(function*() {
        const before = last
        const [row] = yield* run.registry(sql.registry(before.version))
        last = row === undefined ? empty : row["registry"] === null ? before : yield* asRegistry(row["registry"])
        return last
      })
      yield* Effect.catchIf(registry, ({ reason }) => reason === "away", () => Effect.void)
      yield* supervised(
        "expired room cleanup",
        cleanUp(registry, Effect.map(run.cleanUp(sql.cleanUp(versions)), ([row]) => Number(row!["count"])))
      )

      let restoredAtMs: number | null = null
      const noteRestore = Effect.gen(function*() {
        const [row] = yield* run.commit(sql.noteRestore(Math.round(yield* Clock.currentTimeMillis)))
        restoredAtMs = Number(row!["restoredAtMs"])
      })

      return {
        isExclusive: false,
        outageMs,
        registry,
        commit: Effect.fnUntraced(function*(command) {
          if (restoredAtMs === null) yield* noteRestore
          // The cached registry is almost always current. Trying it first saves a round trip during a takeover.
          for (let before = last, isFresh = false;; isFresh = true) {
            const next = apply(before, command)
            if (next === before ? isFresh : (yield* run.commit(sql.commit(next))).length > 0) {
              last = next
              return next
            }
            before = yield* registry
          }
        }),
        append: (group, rows) =>
          Effect.map(run.append(sql.append(group, rows)), ([row]) => row!["count"] === rows.length),
        journal: (group, room) => Effect.flatMap(run.journal(sql.journal(group, room)), asRows),
        probe: Effect.gen(function*() {
          const detail = lackOf(yield* run.probe(sql.probeRegistry))
          yield* detail === null ? run.probe(sql.probeJournal) : new ClusterStorageError({ reason: "away", detail })
        }),
        rooms: {
          groups: Effect.flatMap(run.journal(sql.groups), (rows) => asGroups(rows.map(({ name }) => name))),
          transfer: (transfer) => Effect.map(run.append(sql.transfer(transfer)), ([row]) => row!["count"] === 1),
          due: (query) =>
            lifetimeMs === null ? Effect.succeed([]) : Effect.flatMap(run.listings(sql.due(query)), asDue),
          names: (query) =>
            Effect.flatMap(run.listings(sql.names(query)), (rows) => asNames(rows.map(({ room }) => room))),
          listed: (accountId, after) =>
            Effect.flatMap(
              run.listings(sql.listed(accountId, after)),
              (rows) =>
                asListed(rows.map(({ listing, room }) => ({ room, listing: readListing(listing as Uint8Array) })))
            ),
          search: (search) => Effect.flatMap(run.listings(sql.search(search)), (rows) => pageOf(rows, search.limit)),
          purge: (purge) => Effect.map(run.append(sql.purge(purge)), ([row]) => row!["isDone"] === true),
          restoredAtMs: () => restoredAtMs ?? 0
        }
      } satisfies ClusterStorageService
    })
  )
