/** Takes ownership of the embedded storage's file, and runs it on a worker thread, so that a sync never delays a tick. */
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { fileURLToPath } from "node:url"
import { Worker } from "node:worker_threads"
import { empty } from "../../../core/cluster/Registry.ts"
import { formats, tooNew } from "../../../protocol/StoredFormat.ts"
import { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { apart } from "../../../services/node/Supervisor.ts"
import * as DirectoryLock from "../../network/identity/DirectoryLock.ts"
import * as Lane from "../Lane.ts"
import { readersOf, refused } from "../StoredForms.ts"
import * as LockedFiles from "./LockedFiles.ts"
import type { Operations } from "./SqliteOperations.ts"

export interface Options {
  /** The SQLite file of one game and cluster. It and its directory are created if they are missing. */
  readonly file: string
  /** The name of the game. If it is given, the file of another game is refused. */
  readonly game?: string | undefined
  /** Path of the worker script. Defaults to the one built next to this module. */
  readonly thread?: string | undefined
}

export interface Start {
  readonly file: string
  readonly format: number
}

/** Each request gets one answer, in order. */
export type Request = readonly [name: keyof Operations, ...values: ReadonlyArray<unknown>]
export type Answer = { readonly value: unknown } | { readonly problem: string }

/** A request may run even if its caller is interrupted. */
export type Ask = <Name extends keyof Operations>(
  name: Name,
  ...values: Parameters<Operations[Name]>
) => Effect.Effect<ReturnType<Operations[Name]>, ClusterStorageError>

const built = fileURLToPath(new URL("./sqliteThreadMain.js", import.meta.url))
/** How long shutdown waits for a thread whose disk hangs. */
const closeMs = 5_000
/** The most requests that the thread holds at once. */
const requestsMax = 8

const claim = Effect.fnUntraced(function*(file: string) {
  const directory = `${file}.owner`
  const unusable = (cause: string): ClusterStorageError =>
    refused(`Cannot use ${file} (${cause}). Choose a directory that this user can write to.`)
  yield* Effect.tryPromise({
    try: () => mkdir(directory, { recursive: true, mode: 0o700 }),
    catch: (error) => unusable((error as Error).message)
  })
  yield* Effect.mapError(DirectoryLock.acquire(directory), ({ detail, reason }) =>
    reason === "locked"
      ? refused(
        `${file} is in use by another process. Stop that process, give this server its own --data-dir, ` +
          "or use PostgreSQL to share the rooms between servers."
      )
      : unusable(detail))
})

/** Once the thread has ended, every request is refused. */
const askerOf = (worker: Worker, file: string): Ask => {
  const waiting: Array<(answer: Effect.Effect<never, ClusterStorageError>) => void> = []
  const inTurn = Lane.make(requestsMax)
  let failure: ClusterStorageError | null = null
  const fail = (detail: string): void => {
    failure ??= refused(detail)
    for (const resume of waiting.splice(0)) resume(Effect.fail(failure))
  }
  worker.on("message", (answer: Answer) =>
    waiting.shift()?.(
      "value" in answer
        ? Effect.succeed(answer.value as never)
        : Effect.fail(new ClusterStorageError({ reason: "away", detail: answer.problem }))
    ))
  worker.on("error", (error: Error) => fail(`The storage thread for ${file} failed (${error.message}).`))
  worker.on("exit", () => fail(`The storage thread for ${file} has exited.`))
  return (name: keyof Operations, ...values: ReadonlyArray<unknown>) =>
    inTurn<never, ClusterStorageError>((resume) => {
      if (failure !== null) return resume(Effect.fail(failure))
      worker.postMessage([name, ...values] satisfies Request)
      waiting.push(resume)
    })
}

/**
 * Returns the function that sends requests, the stored registry, and the checks for other answers. A file that cannot be
 * opened is refused. It is then not closed, because SQLite would delete a write-ahead log that it cannot read.
 */
export const start = Effect.fnUntraced(function*({ file, game, thread = built }: Options) {
  yield* claim(file)
  yield* LockedFiles.add(file)
  const workerData: Start = { file, format: formats.embedded }
  const worker = yield* Effect.acquireRelease(
    // The thread keeps next to nothing, so a small young generation saves memory at no cost.
    Effect.sync(() => new Worker(thread, { workerData, resourceLimits: { maxYoungGenerationSizeMb: 2 } })),
    (started) => Effect.promise(() => started.terminate())
  )
  const ask = askerOf(worker, file)
  const refusing = Effect.mapError(({ detail }: ClusterStorageError) => refused(detail))
  const refusal = tooNew(file, yield* refusing(ask("format")), formats.embedded)
  if (refusal !== null) return yield* refused(refusal)
  const unreadable = `${file} is damaged: it holds data that this release cannot read. Restore it from a backup.`
  const read = readersOf(file, unreadable)
  const json = yield* refusing(ask("registry"))
  const registry = json === null
    ? empty
    : yield* read.registry(
      yield* Effect.try({ try: (): unknown => JSON.parse(json), catch: () => refused(unreadable) })
    )
  yield* refusing(ask("start", registry))
  yield* Effect.addFinalizer(() => apart(Effect.timeout(ask("close"), closeMs)))
  const owner = game === undefined ? game : yield* refusing(ask("game", game))
  if (owner !== game) {
    return yield* refused(
      `${file} holds the rooms of the game "${owner}", not of "${game}". Give it back its own name, or move it away.`
    )
  }
  return { ask, read, registry }
})
