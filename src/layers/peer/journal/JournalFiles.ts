/** `Journal` stored in a directory. Writes and syncs run on other threads, and never block the tick. */
import { Effect, Layer } from "effect"
import { close as closeFile } from "node:fs"
import * as Fs from "node:fs/promises"
import { join } from "node:path"
import { promisify } from "node:util"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Journal, JournalError } from "../../../services/storage/Journal.ts"
import { expandHome } from "../../network/identity/UserPath.ts"
import { replace, sweep, syncDirectory } from "../../network/identity/WholeFile.ts"
import type { Disk } from "./Disk.ts"
import { type FileCalls, FileThread, inPool } from "./FileThread.ts"
import * as JournalOver from "./JournalOver.ts"

export interface Options extends JournalOver.Options {
  /**
   * Each game gets a subdirectory named after it. Only one process may use it; a node's lock on its data directory
   * ensures that.
   */
  readonly directory: string
}

/** The journal directory inside a data directory. */
export const within = (dataDir: string): string => join(dataDir, "journal")

/** Far more than the journal ever writes to one file. */
const megabytesMax = 1_024

const readBounded = async (path: string): Promise<Uint8Array> => {
  if ((await Fs.stat(path)).size <= megabytesMax * 2 ** 20) return Fs.readFile(path)
  throw new Error(`${path} is larger than ${megabytesMax} MB, the limit for a journal file; move it elsewhere`)
}

const failureIn = (place: string) => (cause: unknown): JournalError =>
  new JournalError({ reason: "disk", detail: `${place} cannot be used (${(cause as Error).message})` })

/** The names that a game may have. */
const isGameName = (name: string): boolean => /^[a-z0-9-]{1,48}$/.test(name)

const unlessMissing = <A>(instead: A) => (error: NodeJS.ErrnoException): A => {
  if (error.code !== "ENOENT") throw error
  return instead
}

/** Accepts the errors of `stat` for a missing file, and for a link that leads nowhere. */
const unlessBrokenLink = <A>(instead: A) => (error: NodeJS.ErrnoException): A => {
  if (error.code !== "ELOOP" && error.code !== "ENOTDIR") return unlessMissing(instead)(error)
  return instead
}

/** The names of the games that have a subdirectory in a journal directory. Anything else there is ignored. */
export const gamesIn = (directory: string): Effect.Effect<ReadonlyArray<string>, JournalError> =>
  Effect.tryPromise({
    try: async () => {
      const names = (await Fs.readdir(directory).catch(unlessMissing([]))).filter(isGameName)
      const areFolders = await Promise.all(
        names.map((name) => Fs.stat(join(directory, name)).then((stats) => stats.isDirectory(), () => false))
      )
      return names.filter((_, at) => areFolders[at])
    },
    catch: failureIn(directory)
  })

/** Where a file is written and synced. */
type Threads = Readonly<Record<"writing" | "syncing", FileCalls>>

const pool: Threads = { writing: inPool, syncing: inPool }

interface OpenFile {
  readonly fd: number
  readonly threads: Threads
  /** Settles after the calls so far. A descriptor that is closed earlier might be reused for another file. */
  idle: Promise<unknown>
  /** Whether its directory entry has been synced. */
  isNamed: boolean
}

const call = (calls: FileCalls, operation: Parameters<FileCalls>[0], ...args: ReadonlyArray<unknown>) =>
  new Promise<number>((resolve, reject) =>
    calls(operation, args, (error, result) => error === null ? resolve(result) : reject(error))
  )

const writeAll = async ({ fd, threads }: OpenFile, bytes: Uint8Array): Promise<void> => {
  for (let at = 0; at < bytes.length;) at += await call(threads.writing, "write", fd, bytes.subarray(at))
}

const syncFile = async (file: OpenFile, place: string): Promise<void> => {
  const { syncing } = file.threads
  await call(syncing, "fdatasync", file.fd)
  // Windows cannot sync a directory.
  if (file.isNamed || process.platform === "win32") return
  const directory = await call(syncing, "open", place, "r")
  await call(syncing, "fsync", directory).finally(() => closeFile(directory, () => {}))
  file.isNamed = true
}

/**
 * A `Disk` in the directory `place`, which is created on the first append. Open files are closed with the scope.
 * Moves wait for the write-ahead log, so it has two threads of its own: a write must not wait for a sync.
 */
export const diskAt = Effect.fnUntraced(function*(place: string) {
  const open = new Map<string, OpenFile>()
  const writer = new FileThread()
  const syncer = new FileThread()
  const failure = failureIn(place)
  const attempt = <A>(run: () => Promise<A>) => Effect.tryPromise({ try: run, catch: failure })
  const close = async (name: string): Promise<void> => {
    const file = open.get(name)
    open.delete(name)
    await file?.idle.then(() => promisify(closeFile)(file.fd))
  }
  const closeAll = async (): Promise<void> => {
    await Promise.allSettled([...open.keys()].map(close))
    writer.stop()
    syncer.stop()
  }
  yield* Effect.addFinalizer(() => Effect.sync(() => void closeAll()))

  const begin = async (name: string): Promise<OpenFile> => {
    if (open.size === 0 && await Fs.mkdir(place, { recursive: true, mode: 0o700 }) !== undefined) {
      for (const above of ["..", "../.."]) await syncDirectory(join(place, above))
    }
    const threads = name.endsWith(".log") ? { writing: writer.call, syncing: syncer.call } : pool
    const fd = await call(threads.writing, "open", join(place, name), "a", 0o600)
    const file = { fd, threads, idle: Promise.resolve(), isNamed: false }
    open.set(name, file)
    return file
  }

  const using = (file: OpenFile, work: Promise<void>): Promise<void> => {
    file.idle = Promise.allSettled([file.idle, work]).then(() => {})
    return work
  }

  const append: Disk["append"] = (name, bytes) =>
    attempt(async () => {
      const file = open.get(name) ?? await begin(name)
      return using(file, writeAll(file, bytes))
    })

  // Folders and broken links are never the journal's, whatever their names.
  const infoOf = (name: string) =>
    Fs.stat(join(place, name)).then(
      (stats) => stats.isFile() ? [{ name, bytes: stats.size, atMs: stats.mtimeMs }] : [],
      unlessBrokenLink([])
    )

  return {
    place,
    list: attempt(async () =>
      (await Promise.all((await Fs.readdir(place).catch(unlessMissing([]))).map(infoOf))).flat()
    ),
    names: attempt(() => Fs.readdir(place).catch(unlessMissing([]))),
    describe: (names) => attempt(async () => (await Promise.all(Array.from(names, infoOf))).flat()),
    read: (name) => attempt(() => readBounded(join(place, name)).catch(unlessMissing(new Uint8Array(0)))),
    replace: (name, bytes) => attempt(() => sweep(place, name).then(() => replace(place, name, bytes))),
    append,
    sync: (name) =>
      attempt(async () => {
        const file = open.get(name)
        if (file !== undefined) await using(file, syncFile(file, place))
      }),
    close: (name) => attempt(() => close(name)),
    remove: (name) =>
      attempt(async () => {
        await close(name)
        await Fs.unlink(join(place, name)).then(() => syncDirectory(place), unlessMissing(undefined))
      })
  } satisfies Disk as Disk
})

/** Fails in the same cases as `JournalOver.layer`. */
export const layer = (options: Options) =>
  Layer.scoped(
    Journal,
    Effect.gen(function*() {
      const disk = yield* diskAt(join(expandHome(options.directory), (yield* CurrentGame).name))
      return yield* JournalOver.make(disk, options)
    })
  )
