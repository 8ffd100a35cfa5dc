/**
 * Copies the embedded storage's file while its server may be writing, without a lock.
 *
 * A commit only appends to the write-ahead log, and SQLite ignores an incomplete commit at its end. So a copy is whole
 * unless a checkpoint has changed the database meanwhile, or the log has begun again, which changes its header.
 */
import { Effect, type Scope } from "effect"
import { open, read } from "node:fs"
import * as Fs from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { promisify } from "node:util"
import { ClusterStorageError } from "../../services/cluster/ClusterStorage.ts"
import * as LockedFiles from "./LockedFiles.ts"
import { logHeaderBytes } from "./WriteAheadLog.ts"

const attempts = 8
const chunkBytes = 4 * 1024 * 1024

const unlessMissing = (error: NodeJS.ErrnoException): null => {
  if (error.code === "ENOENT") return null
  throw error
}

/** It changes with every checkpoint and every restart of the log. */
const stampOf = async (file: string): Promise<string> => {
  const log = await Fs.open(`${file}-wal`, "r").catch(unlessMissing)
  const header = await log?.read(Buffer.alloc(logHeaderBytes), 0, logHeaderBytes, 0).finally(() => log.close())
  return `${header?.buffer.toString("hex")} ${(await Fs.stat(file, { bigint: true })).mtimeNs}`
}

async function* chunksOf(handle: number): AsyncGenerator<Buffer> {
  for (let at = 0;;) {
    const { buffer, bytesRead } = await promisify(read)(handle, Buffer.allocUnsafe(chunkBytes), 0, chunkBytes, at)
    if (bytesRead === 0) return
    at += bytesRead
    yield buffer.subarray(0, bytesRead)
  }
}

/** Like `copyFile`, which would drop the lock of a file that is open in this process. */
export const copyFile = async (file: string, copy: string): Promise<void> => {
  const handle = await promisify(open)(file, "r")
  try {
    await Fs.writeFile(copy, chunksOf(handle), { mode: 0o600 })
  } finally {
    LockedFiles.close(handle)
  }
}

const copyWhole = async (file: string, copy: string): Promise<boolean> => {
  for (let left = attempts; left > 0; left--) {
    const before = await stampOf(file)
    await Fs.rm(`${copy}-wal`, { force: true })
    await copyFile(file, copy)
    await Fs.copyFile(`${file}-wal`, `${copy}-wal`).catch(unlessMissing)
    if (await stampOf(file) === before) return true
  }
  return false
}

/** The path of a private copy, which has every commit from before the call. It is deleted when the scope closes. */
export const copyOf = Effect.fnUntraced(
  function*(file: string): Effect.fn.Return<string, ClusterStorageError, Scope.Scope> {
    const attempt = <A>(run: () => Promise<A>): Effect.Effect<A, ClusterStorageError> =>
      Effect.tryPromise({
        try: run,
        catch: (error) =>
          new ClusterStorageError({
            reason: "refused",
            detail: `Cannot copy ${file} to ${tmpdir()} (${(error as Error).message}).`
          })
      })
    const directory = yield* Effect.acquireRelease(
      attempt(() => Fs.mkdtemp(join(tmpdir(), "hostless-copy-"))),
      (path) => Effect.promise(() => Fs.rm(path, { recursive: true, force: true }))
    )
    const copy = join(directory, "rooms.sqlite")
    if (yield* Effect.uninterruptible(attempt(() => copyWhole(file, copy)))) return copy
    return yield* new ClusterStorageError({
      reason: "refused",
      detail: `${file} changes faster than it can be copied. Read its rooms through the server, with --url.`
    })
  }
)
