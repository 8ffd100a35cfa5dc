/** `Journal` in a directory. Writes and syncs are done by the threads of Node's pool: the thread that ticks waits for none. */
import { Effect, Layer } from "effect"
import { write } from "node:fs"
import * as Fs from "node:fs/promises"
import { join } from "node:path"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Journal, JournalError } from "../../services/Journal.ts"
import { syncDirectory } from "../identity/WholeFile.ts"
import type { Disk } from "./Disk.ts"
import * as JournalOver from "./JournalOver.ts"

export interface Options extends JournalOver.Options {
  /** Each game gets a directory of its name in it. For one process at a time: a node's lock of its data directory sees to that. */
  readonly directory: string
}

/** Where a node with this data directory has its journals. */
export const within = (dataDir: string): string => join(dataDir, "journal")

const unlessMissing = <A>(instead: A) => (error: NodeJS.ErrnoException): A => {
  if (error.code !== "ENOENT") throw error
  return instead
}

/** Nothing is made there before something is appended. Its files are closed with the scope. */
export const diskAt = Effect.fnUntraced(function*(place: string) {
  const open = new Map<string, Fs.FileHandle>()
  /** The directory has been synced since these files were made. */
  const named = new Set<string>()
  const failure = (cause: unknown) =>
    new JournalError({ reason: "disk", detail: `${place} cannot be used (${(cause as Error).message})` })
  const attempt = <A>(run: () => Promise<A>) => Effect.tryPromise({ try: run, catch: failure })
  const close = async (name: string) => {
    const file = open.get(name)
    open.delete(name)
    await file?.close()
  }
  yield* Effect.addFinalizer(() => Effect.sync(() => void Promise.allSettled([...open.keys()].map(close))))

  const begin = async (name: string) => {
    if (open.size === 0 && await Fs.mkdir(place, { recursive: true, mode: 0o700 }) !== undefined) {
      for (const above of ["..", "../.."]) await syncDirectory(join(place, above))
    }
    open.set(name, await Fs.open(join(place, name), "a", 0o600))
  }

  // With every tick, so without promises.
  const append: Disk["append"] = (name, bytes) =>
    Effect.async((resume) => {
      const file = open.get(name)
      if (file === undefined) return resume(Effect.zipRight(attempt(() => begin(name)), append(name, bytes)))
      write(file.fd, bytes, (error, written) => {
        if (error !== null) resume(Effect.fail(failure(error)))
        else resume(written < bytes.length ? append(name, bytes.subarray(written)) : Effect.void)
      })
    })

  const infoOf = (name: string) =>
    Fs.stat(join(place, name)).then(({ mtimeMs, size }) => [{ name, bytes: size, atMs: mtimeMs }], unlessMissing([]))

  return {
    place,
    list: attempt(async () =>
      (await Promise.all((await Fs.readdir(place).catch(unlessMissing([]))).map(infoOf))).flat()
    ),
    read: (name) => attempt(() => Fs.readFile(join(place, name)).catch(unlessMissing(new Uint8Array(0)))),
    append,
    sync: (name) =>
      attempt(async () => {
        const file = open.get(name)
        await file?.datasync()
        if (file === undefined || named.has(name)) return
        await syncDirectory(place)
        named.add(name)
      }),
    close: (name) => attempt(() => close(name)),
    remove: (name) =>
      attempt(async () => {
        named.delete(name)
        await close(name)
        await Fs.unlink(join(place, name)).then(() => syncDirectory(place), unlessMissing(undefined))
      })
  } satisfies Disk as Disk
})

/** Fails as `JournalOver.layer` does. */
export const layer = (options: Options) =>
  Layer.scoped(
    Journal,
    Effect.gen(function*() {
      const disk = yield* diskAt(join(options.directory, (yield* CurrentGame).name))
      return yield* JournalOver.make(disk, options)
    })
  )
