/** Raft storage in SQLite. It runs on a worker thread, so that syncing never delays a frame. */
import { Deferred, Effect, Layer, type Scope } from "effect"
import { join } from "node:path"
import { serialize } from "node:v8"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import {
  RaftStorage,
  RaftStorageError,
  type RaftStorageService,
  type StoredWrite
} from "../../../services/consensus/RaftStorage.ts"
import { apart, supervised } from "../../../services/node/Supervisor.ts"
import { DiskHealth } from "../../../services/storage/DiskHealth.ts"
import * as DirectoryLock from "../../network/identity/DirectoryLock.ts"
import * as OwnDirectory from "../../network/identity/OwnDirectory.ts"
import { expandHome } from "../../network/identity/UserPath.ts"
import * as SqliteWorker from "../../sqlite/SqliteWorker.ts"
import type { Operations, Outcome } from "../storage/RaftOperations.ts"

export interface Options {
  /** A directory for this storage alone, created if missing. Only one process can use it at a time. */
  readonly directory: string
  /** Path of the worker script. Defaults to the one in this package. */
  readonly thread?: string | undefined
}

/** How often a server repeats a write that its disk has refused. */
const retryEveryMs = 500

const io = (detail: string): RaftStorageError => new RaftStorageError({ reason: "io", detail })

/** Runs a file operation. `what` describes the failure in the error message. */
export const attempt = <A>(what: string, run: () => Promise<A>) =>
  Effect.tryPromise({
    try: run,
    catch: (cause) => io(`${what} (${(cause as Error).message}). Choose a directory that this user can write to.`)
  })

const claim = Effect.fnUntraced(function*(directory: string) {
  const isOpen = yield* attempt(`${directory} cannot be used`, () => OwnDirectory.make(directory))
  if (isOpen !== null) yield* Effect.logWarning(isOpen)
  yield* Effect.mapError(DirectoryLock.acquire(directory), ({ detail, reason }) =>
    reason === "locked"
      ? new RaftStorageError({
        reason,
        detail: `${directory} is in use by another running node. Stop that node, or give this one its own directory.`
      })
      : io(`${directory} cannot be locked (${detail}). Choose a directory that this user can write to.`))
})

/** Cloning an entry would copy the whole buffer that it is a view of, so the writes get a buffer of their own. */
const packed = (writes: ReadonlyArray<StoredWrite>): Uint8Array => {
  const tip = writes.findLast((write) => write.tip !== undefined)?.tip
  const plain: Array<StoredWrite> = writes.map(({ entries, hardState, keepTo, scrubs, snapshot }, at) => (
    // The batch is one commit, so only its last tip matters.
    {
      entries,
      hardState,
      keepTo,
      snapshot,
      ...(scrubs && { scrubs }),
      ...(tip !== undefined && at === writes.length - 1 && { tip })
    }
  ))
  return serialize(plain)
}

const make = Effect.fnUntraced(function*(
  { directory, thread }: Options
): Effect.fn.Return<RaftStorageService, RaftStorageError, Scope.Scope> {
  yield* claim(directory)
  const { ask, ended } = yield* SqliteWorker.make<Operations>(
    { kind: "raft", file: join(directory, "raft.sqlite") },
    thread
  )
  yield* Effect.addFinalizer(() => apart(Effect.timeout(ask("close"), SqliteWorker.closeMs)))
  const asIo = Effect.mapError(({ detail }: ClusterStorageError) => io(detail))
  const failed = yield* Deferred.make<never, RaftStorageError>()
  // Report a failure even when no write is pending.
  yield* supervised("storage thread", Effect.raceFirst(Deferred.await(failed), asIo(ended)))
  const run = (request: Effect.Effect<Outcome, ClusterStorageError>): Effect.Effect<Outcome, RaftStorageError> =>
    asIo(request).pipe(
      Effect.flatMap((outcome) =>
        outcome._tag === "refused"
          ? Effect.fail(new RaftStorageError({ reason: outcome.reason, detail: outcome.detail }))
          : outcome._tag === "broken"
          ? Effect.die(new Error(outcome.detail))
          : Effect.succeed(outcome)
      ),
      Effect.tapErrorCause((cause) => Deferred.failCause(failed, cause)),
      Effect.uninterruptible
    )
  const health = yield* DiskHealth
  const write = Effect.fnUntraced(function*(writes: ReadonlyArray<StoredWrite>) {
    while (true) {
      const answer = yield* run(ask("write", packed(writes)))
      if (answer._tag !== "unwritten") return yield* health?.report("Raft log", null) ?? Effect.void
      if (health === null) return yield* io(answer.detail)
      yield* health.report("Raft log", answer.problem)
      yield* Effect.sleep(retryEveryMs)
    }
  })
  return {
    load: Effect.map(run(ask("load")), (answer) => answer._tag === "loaded" ? answer.stored : null),
    write: (writes) => writes.length === 0 ? Effect.void : write(writes)
  }
})

/**
 * Raft storage in a directory. It consists of `raft.sqlite`, `raft.mark` and, while open, SQLite's write-ahead log.
 *
 * Fails with `RaftStorageError`: `locked` if another process uses the directory, `io` if it cannot be created. `load`
 * reads and verifies all data. A write that is inconsistent with earlier ones is a defect.
 */
export const layer = (options: Options): Layer.Layer<RaftStorage, RaftStorageError> =>
  Layer.scoped(RaftStorage, make({ ...options, directory: expandHome(options.directory) }))
