/** A `ReplayDatabase` in a SQLite file, on a thread of its own. */
import { Effect, Layer } from "effect"
import { existsSync } from "node:fs"
import { statfs } from "node:fs/promises"
import { dirname } from "node:path"
import type { Statement } from "../../../core/storage/Sql.ts"
import { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { ReplayDatabase, type ReplayDatabaseService } from "../../../services/storage/ReplayDatabase.ts"
import { schema } from "../../hosting/replays/ReplayTables.ts"
import * as SqliteWorker from "../../sqlite/SqliteWorker.ts"
import type { Operations } from "../../sqlite/StatementOperations.ts"

export interface Options {
  /** Whether several processes use the file, as dev nodes do. Otherwise all others are locked out. @default false */
  readonly isShared?: boolean
  /** Path of the worker script. */
  readonly thread?: string | undefined
}

/** The free space that replays leave to the rooms. */
const reservedBytes = 256 * 1024 * 1024

const setup = `
  PRAGMA auto_vacuum = full; PRAGMA journal_mode = wal; PRAGMA synchronous = normal; PRAGMA secure_delete = on; ${schema}`

/** A message to a thread copies the whole buffer behind a view. */
const withOwnBytes = ({ parts, values }: Statement): Statement => (
  { parts, values: values.map((value) => value instanceof Uint8Array ? new Uint8Array(value) : value) }
)

const away = (detail: string): ClusterStorageError => new ClusterStorageError({ reason: "away", detail })

const make = Effect.fnUntraced(function*(file: string, { isShared = false, thread }: Options) {
  const { ask } = yield* SqliteWorker.make<Operations>({ kind: "statements", file, isShared, setup }, thread)
  // A server plays on without its replays, even if their thread has ended.
  const asOutage = Effect.mapError(({ detail }: ClusterStorageError) => away(detail))
  // A write then waits for one read at most, however many are watching.
  const oneRead = Effect.unsafeMakeSemaphore(1).withPermits(1)

  return {
    read: (statement) => asOutage(oneRead(ask("read", statement))),
    write: (statements) => asOutage(Effect.asVoid(ask("write", statements.map(withOwnBytes)))),
    scrub: asOutage(ask("emptyLog")),
    bytesMaxByDefault: Infinity,
    spareBytes: Effect.tryPromise({
      try: () => statfs(dirname(file)).then(({ bavail, bsize }) => bavail * bsize - reservedBytes),
      catch: (error) => away(`Cannot use ${file}: ${(error as Error).message}.`)
    })
  } satisfies ReplayDatabaseService
})

/** A game that `isRecorded` no longer still has to expire and erase the replays that it has. */
export const layer = (file: string, isRecorded: boolean, options: Options = {}): Layer.Layer<never> =>
  Layer.scoped(
    ReplayDatabase,
    Effect.suspend(() => isRecorded || existsSync(file) ? make(file, options) : Effect.succeed(null))
  )
