/** Raft storage in SQLite. It runs on a worker thread, so that syncing never delays a frame. */
import { Deferred, Effect, Layer, type Scope } from "effect"
import { fileURLToPath } from "node:url"
import { Worker } from "node:worker_threads"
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
import { isMissing } from "../../network/sockets/Missing.ts"
import { messageOf } from "./StorageRefusal.ts"
import { type Answer, packed, type Request } from "./StorageThread.ts"

export interface Options {
  /** A directory for this storage alone, created if missing. Only one process can use it at a time. */
  readonly directory: string
  /** Path of the worker script. Defaults to the one built next to this module. */
  readonly thread?: string | undefined
}

const built = fileURLToPath(new URL("./storageThreadMain.js", import.meta.url))
const sqlite = "node-sqlite3-wasm"
/** How long shutdown waits for a thread whose disk hangs. */
const closeMs = 5_000
/** How often a server repeats a write that its disk has refused. */
const retryEveryMs = 500

const io = (detail: string): RaftStorageError => new RaftStorageError({ reason: "io", detail })

/** Runs a file operation. `what` describes the failure in the error message. */
export const attempt = <A>(what: string, run: () => Promise<A>) =>
  Effect.tryPromise({
    try: run,
    catch: (cause) => io(`${what} (${messageOf(cause)}). Choose a directory that this user can write to.`)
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

type Asked = Effect.Effect<Answer, RaftStorageError>

/** Starts the thread and returns a function that sends it requests. After one error, all later requests fail too. */
const start = (directory: string, script: string): Effect.Effect<(request: Request) => Asked, never, Scope.Scope> =>
  Effect.gen(function*() {
    const worker = new Worker(script, { workerData: directory })
    /** Pending callers, in request order. */
    const waiting: Array<(answer: Asked) => void> = []
    let failure: Asked | null = null
    const over = yield* Deferred.make<never, RaftStorageError>()
    const fail = (cause: Asked): void => {
      failure ??= cause
      Deferred.unsafeDone(over, Effect.zipRight(failure, Effect.never))
      for (const resume of waiting.splice(0)) resume(failure)
    }
    worker.on("message", (answer: Answer) => {
      const failed = failureOf(answer)
      if (failed === null) waiting.shift()?.(Effect.succeed(answer))
      else fail(failed)
    })
    worker.on("error", (error) =>
      fail(
        isMissing(error, sqlite)
          ? new RaftStorageError({
            reason: "missing",
            detail: `Storing a Raft log in ${directory} needs SQLite. Run "npm install ${sqlite}".`
          })
          : io(`The storage thread for ${directory} failed (${messageOf(error)}).`)
      ))
    worker.on("exit", () => fail(Effect.fail(io(`The storage thread for ${directory} has exited.`))))
    const send = (request: Request): Asked =>
      Effect.async((resume) => {
        waiting.push(resume)
        worker.postMessage(request, request._tag === "write" ? [request.writes.buffer as ArrayBuffer] : [])
      })
    const ask = (request: Request): Asked => Effect.suspend(() => failure ?? send(request))
    yield* Effect.addFinalizer(() =>
      Effect.zipRight(
        apart(Effect.timeout(ask({ _tag: "close" }), closeMs)),
        Effect.promise(() => worker.terminate())
      )
    )
    // Report a failure even when no write is pending.
    yield* supervised("storage thread", Deferred.await(over))
    return (request) => Effect.uninterruptible(ask(request))
  })

/** The error in a response, or null. */
const failureOf = (answer: Answer): Asked | null =>
  answer._tag === "refused"
    ? Effect.fail(new RaftStorageError({ reason: answer.reason, detail: answer.detail }))
    : answer._tag === "broken"
    ? Effect.die(new Error(answer.detail))
    : null

const make = Effect.fnUntraced(function*(
  { directory, thread = built }: Options
): Effect.fn.Return<RaftStorageService, RaftStorageError, Scope.Scope> {
  yield* claim(directory)
  const ask = yield* start(directory, thread)
  const health = yield* DiskHealth
  const write = Effect.fnUntraced(function*(writes: ReadonlyArray<StoredWrite>) {
    while (true) {
      const answer = yield* ask({ _tag: "write", writes: packed(writes) })
      if (answer._tag !== "unwritten") return yield* health?.report("Raft log", null) ?? Effect.void
      if (health === null) return yield* io(answer.detail)
      yield* health.report("Raft log", answer.problem)
      yield* Effect.sleep(retryEveryMs)
    }
  })
  return {
    load: Effect.map(ask({ _tag: "load" }), (answer) => answer._tag === "loaded" ? answer.stored : null),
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
