/** A `ReplayDatabase` in a SQLite file, on a thread of its own. Several processes may share the file, as dev nodes do. */
import { Effect, Layer } from "effect"
import { existsSync } from "node:fs"
import { statfs } from "node:fs/promises"
import { dirname } from "node:path"
import { Worker } from "node:worker_threads"
import { sql, type SqlRows, type Statement } from "../../../core/storage/Sql.ts"
import { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { ReplayDatabase, type ReplayDatabaseService } from "../../../services/storage/ReplayDatabase.ts"
import * as Lane from "../Lane.ts"
import { schema } from "./ReplayTables.ts"

/** The free space that replays leave to the rooms. */
const reservedBytes = 256 * 1024 * 1024

const setup = `
  PRAGMA auto_vacuum = full; PRAGMA journal_mode = wal; PRAGMA synchronous = normal; PRAGMA secure_delete = on; ${schema}`

/** The thread needs no module of ours, so it is given as text and works in every kind of build. */
const thread = `
  const { parentPort, workerData: { file, setup } } = process.getBuiltinModule("node:worker_threads")
  const { closeSync, openSync } = process.getBuiltinModule("node:fs")
  const { DatabaseSync } = process.getBuiltinModule("node:sqlite")
  let database
  const open = () => {
    closeSync(openSync(file, "a", 0o600))
    const opened = new DatabaseSync(file, { timeout: 2000 })
    try {
      opened.exec(setup)
    } catch (error) {
      opened.close()
      throw error
    }
    return opened
  }
  parentPort.on("message", (statements) => {
    try {
      database ??= open()
      parentPort.postMessage(statements.map(({ parts, values }) => database.prepare(parts.join("?")).all(...values)).at(-1))
    } catch (error) {
      if (database?.isTransaction) database.exec("ROLLBACK")
      parentPort.postMessage(error.message)
    }
  })`

/** A message to a thread copies the whole buffer behind a view. */
const withOwnBytes = ({ parts, values }: Statement): Statement => (
  { parts, values: values.map((value) => value instanceof Uint8Array ? new Uint8Array(value) : value) }
)

const make = Effect.fnUntraced(function*(file: string) {
  const failure = (cause: string): ClusterStorageError =>
    new ClusterStorageError({ reason: "away", detail: `Cannot use ${file} (${cause}).` })
  const inTurn = Lane.make(1)
  let worker: Worker | null = null
  let answer = (_: SqlRows | string): void => {}
  const start = (): Worker =>
    new Worker(thread, { eval: true, execArgv: [], workerData: { file, setup } })
      .on("message", (rows: SqlRows | string) => answer(rows))
      .on("error", ({ message }: Error) => {
        worker = null
        answer(message)
      })
  const run = (statements: ReadonlyArray<Statement>): Effect.Effect<SqlRows, ClusterStorageError> =>
    inTurn<SqlRows, ClusterStorageError>((finish) => {
      answer = (rows) => {
        answer = () => {}
        finish(typeof rows === "string" ? Effect.fail(failure(rows)) : Effect.succeed(rows))
      }
      worker ??= start()
      worker.postMessage(statements.map(withOwnBytes))
    })
  yield* Effect.addFinalizer(() => Effect.promise(async () => worker?.terminate()))
  // A write then waits for one read at most, however many are watching.
  const oneRead = Effect.unsafeMakeSemaphore(1).withPermits(1)

  return {
    read: (statement) => oneRead(run([statement])),
    write: (statements) => Effect.asVoid(run([sql`BEGIN IMMEDIATE`, ...statements, sql`COMMIT`])),
    scrub: Effect.asVoid(Effect.filterOrFail(
      run([sql`PRAGMA wal_checkpoint(truncate)`]),
      ([row]) => row!["busy"] === 0,
      () => failure("another program is reading it")
    )),
    spareBytes: Effect.tryPromise({
      try: () => statfs(dirname(file)).then(({ bavail, bsize }) => bavail * bsize - reservedBytes),
      catch: (error) => failure((error as Error).message)
    })
  } satisfies ReplayDatabaseService
})

/** A game that `isRecorded` no longer still has to expire and erase the replays that it has. */
export const layer = (file: string, isRecorded: boolean): Layer.Layer<never> =>
  Layer.scoped(ReplayDatabase, Effect.suspend(() => isRecorded || existsSync(file) ? make(file) : Effect.succeed(null)))
