/**
 * `ClusterStorage` in a SQLite file that one process owns. It keeps every room until 30 days after it has ended, moved or
 * been spent, and is limited only by the disk.
 */
import { Chunk, Clock, Context, Effect, Layer, Option, type Scope, Stream } from "effect"
import { existsSync } from "node:fs"
import { apply } from "../../../../core/cluster/Registry.ts"
import { playStopped } from "../../../../core/host/backend/PlayStop.ts"
import { fieldsOf } from "../../../../protocol/MsgpackField.ts"
import type { JournalRow } from "../../../../protocol/Registry.ts"
import {
  ClusterStorage,
  ClusterStorageError,
  type ClusterStorageService,
  type StorageContents,
  type StorageSnapshot,
  type StoredPlayers
} from "../../../../services/cluster/ClusterStorage.ts"
import * as Monotonic from "../../../../services/node/Monotonic.ts"
import { supervised } from "../../../../services/node/Supervisor.ts"
import { PlayerDatabase, type PlayerDatabaseService } from "../../../../services/storage/PlayerDatabase.ts"
import { cleanUp } from "../Cleanup.ts"
import { type GroupJournal, refused, registryJson, rowsOf, storedListing } from "../StoredForms.ts"
import type { Row } from "./SqliteTables.ts"
import * as SqliteThread from "./SqliteThread.ts"

export type Options = SqliteThread.Options

/** A message to a thread copies the whole buffer behind a view. */
const ownBytes = (bytes: Uint8Array): Uint8Array =>
  bytes.byteLength === bytes.buffer.byteLength ? bytes : new Uint8Array(bytes)

const storedRow = ({ listing, ...row }: JournalRow): Row => {
  const stored = listing && storedListing(listing)
  return {
    ...row,
    bytes: ownBytes(row.bytes),
    // The first byte of a snapshot names its format.
    ...(row.isSnapshot && { hasEnded: fieldsOf(row.bytes.subarray(1), [], ["ended"])?.["ended"] === true }),
    ...(stored && { listing: { ...stored, bytes: ownBytes(stored.bytes) } })
  }
}

/** Two requests at a time, so that a crowd's reads never queue ahead of a room's move. */
const playersOver = (ask: SqliteThread.Ask, nowMs: () => number): StoredPlayers & PlayerDatabaseService => {
  const inTurn = Effect.unsafeMakeSemaphore(2).withPermits(1)
  let fencedUntilMs = -Infinity
  const database: PlayerDatabaseService = {
    read: (statement) => inTurn(ask("readPlayers", statement)),
    write: (statements, erases = false) =>
      inTurn(Effect.suspend(() =>
        nowMs() < fencedUntilMs
          ? new ClusterStorageError({ reason: "away", detail: playStopped })
          : ask("writePlayers", statements, erases)
      ))
  }
  const exist = Effect.map(ask("playerTables"), (names) => names.length > 0)
  return {
    ...database,
    exist,
    open: Effect.succeed(database),
    fence: (forMs) =>
      Effect.suspend(() => {
        fencedUntilMs = nowMs() + forMs
        // The thread answers in order, so the earlier writes are stored by then.
        return forMs === 0 ? Effect.void : Effect.asVoid(exist)
      })
  }
}

/** If the scrub at its end fails, it stays owed, and the next write reports why. */
const snapshotOver = (ask: SqliteThread.Ask): Effect.Effect<StorageSnapshot, ClusterStorageError, Scope.Scope> =>
  Effect.map(
    Effect.acquireRelease(ask("openSnapshot"), ({ id }) => Effect.ignore(ask("closeSnapshot", id))),
    ({ id, playerTables }) => ({
      journals: (after) => ask("snapshotJournals", id, after),
      players: playerTables.length === 0 ? null : {
        hasRefusedKeys: playerTables.includes("hostless_refused"),
        hasNotes: playerTables.includes("hostless_notes"),
        read: (statement) => ask("snapshotPlayers", id, statement)
      }
    })
  )

const make = Effect.fnUntraced(function*(options: Options) {
  const { ask, read, registry: stored } = yield* SqliteThread.start(options)
  const clock = yield* Effect.clock
  // No other process can change the registry, so it is read once.
  let registry = stored

  let hasFailed = false
  const write = <A>(request: (nowMs: number) => Effect.Effect<A, ClusterStorageError>) =>
    Effect.tapError(
      Effect.suspend(() => request(Math.round(clock.unsafeCurrentTimeMillis()))),
      () => Effect.sync(() => hasFailed = true)
    )
  const commits = yield* Effect.makeSemaphore(1)
  yield* supervised("expired room cleanup", cleanUp(write((nowMs) => ask("cleanUp", nowMs))))

  const players = playersOver(ask, () => Monotonic.nowMs(clock))
  const storage = {
    isExclusive: true,
    outageMs: 0,
    keys: null,
    players,
    snapshot: snapshotOver(ask),
    isTransferring: () => false,
    registry: Effect.sync(() => registry),
    commit: (command) =>
      write((nowMs) => {
        const next = apply(registry, command)
        return next === registry
          ? Effect.succeed(next)
          : Effect.map(ask("commit", nowMs, registryJson(next)), () => registry = next)
      }).pipe(Effect.uninterruptible, commits.withPermits(1), Effect.disconnect),
    append: (group, rows) => write((nowMs) => ask("append", nowMs, group, rows.map(storedRow))),
    journal: (group, room) => ask("journal", group, room),
    // An idle server leaves its disk alone, unless a write has failed.
    probe: write((nowMs) => hasFailed ? Effect.map(ask("probe", nowMs), () => void (hasFailed = false)) : Effect.void),
    rooms: {
      groups: Effect.flatMap(ask("groups"), read.groups),
      transfer: (transfer) => write((nowMs) => ask("transfer", nowMs, { ...transfer, row: storedRow(transfer.row) })),
      due: (query) => Effect.flatMap(ask("due", query), read.due),
      names: (query) => Effect.flatMap(ask("names", query), read.names),
      listed: (accountId, after) => Effect.flatMap(ask("listed", accountId, after ?? ""), read.listed),
      search: (search) => Effect.flatMap(ask("search", search), (rows) => read.page(rows, search.limit)),
      purge: (purge) => write((nowMs) => ask("purge", nowMs, { ...purge, rows: purge.rows.map(storedRow) })),
      restoredAtMs: () => 0
    }
  } satisfies ClusterStorageService
  return Context.add(Context.make(ClusterStorage, storage), PlayerDatabase, players) as Context.Context<
    ClusterStorage
  >
})

/** Fails with `refused` if another process owns the file, or if it is damaged, newer or not a storage. */
export const layer = (options: Options) => Layer.scopedContext(make(options))

/**
 * Stores the contents in one transaction. Returns false, and changes nothing, if the file already has a registry. No
 * server may be running on it.
 */
export const fill = Effect.fnUntraced(function*(options: Options, { registry, rooms }: StorageContents) {
  const { ask } = yield* SqliteThread.start(options)
  const rows = rooms.flatMap((room) => rowsOf(room).map((row) => [room.group, storedRow(row)] as const))
  return yield* ask("fill", Math.round(yield* Clock.currentTimeMillis), registryJson(registry), rows)
}, Effect.scoped)

/** Each room's group and rows, read a page at a time. No server may be running on the file. */
export const scan = (options: Options): Stream.Stream<GroupJournal, ClusterStorageError> =>
  Stream.unwrapScoped(Effect.gen(function*() {
    if (!existsSync(options.file)) return yield* refused(`${options.file} does not exist. Check --data-dir.`)
    const { ask } = yield* SqliteThread.start(options)
    const inGroup = (group: string): Stream.Stream<GroupJournal, ClusterStorageError> =>
      Stream.paginateChunkEffect("", (after) =>
        Effect.map(ask("journals", group, after), (page) => [
          Chunk.fromIterable(page.map((rows): GroupJournal => [group, rows])),
          Option.fromNullable<string | undefined>(page.at(-1)?.[0]?.room)
        ]))
    return Stream.flatMap(Stream.fromIterable(yield* ask("groups")), inGroup)
  }))

export const journals = (options: Options): Effect.Effect<ReadonlyArray<GroupJournal>, ClusterStorageError> =>
  Effect.map(Stream.runCollect(scan(options)), Chunk.toReadonlyArray)

/** The contents of a file on which no server is running. */
export const snapshot = (options: Options): Effect.Effect<StorageSnapshot, ClusterStorageError, Scope.Scope> =>
  Effect.flatMap(SqliteThread.start(options), ({ ask }) => snapshotOver(ask))
