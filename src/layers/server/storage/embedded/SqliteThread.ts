/** Takes ownership of the embedded storage's file, and runs it on a worker thread, so that a sync never delays a tick. */
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { empty } from "../../../../core/cluster/Registry.ts"
import { formats, tooNew } from "../../../../protocol/StoredFormat.ts"
import type { ClusterStorageError } from "../../../../services/cluster/ClusterStorage.ts"
import { apart } from "../../../../services/node/Supervisor.ts"
import * as DirectoryLock from "../../../network/identity/DirectoryLock.ts"
import * as SqliteWorker from "../../../sqlite/SqliteWorker.ts"
import { readersOf, refused } from "../StoredForms.ts"
import type { Operations } from "./SqliteOperations.ts"

export interface Options {
  /** The SQLite file of one game and cluster. It and its directory are created if they are missing. */
  readonly file: string
  /** The name of the game. If it is given, the file of another game is refused. */
  readonly game?: string | undefined
  /** Path of the worker script. Defaults to the one built next to this module. */
  readonly thread?: string | undefined
}

export type Ask = SqliteWorker.Ask<Operations>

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

/**
 * Returns the function that sends requests, the stored registry, and the checks for other answers. A file that cannot be
 * opened is refused.
 */
export const start = Effect.fnUntraced(function*({ file, game, thread }: Options) {
  yield* claim(file)
  const { ask } = yield* SqliteWorker.make<Operations>({ kind: "cluster", file, format: formats.embedded }, thread)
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
  yield* Effect.addFinalizer(() => apart(Effect.timeout(ask("close"), SqliteWorker.closeMs)))
  const owner = game === undefined ? game : yield* refusing(ask("game", game))
  if (owner !== game) {
    return yield* refused(
      `${file} holds the rooms of the game "${owner}", not of "${game}". Give it back its own name, or move it away.`
    )
  }
  return { ask, read, registry }
})
