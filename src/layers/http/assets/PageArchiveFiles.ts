/** A `PageArchive` in a directory, for the builds that have run on this machine. Each file is called `NAME.DIGEST`. */
import { Clock, Effect, Layer } from "effect"
import * as Fs from "node:fs/promises"
import { join } from "node:path"
import { type ArchivedFile, attempt, keptDays, PageArchive } from "../../../services/http/PageArchive.ts"
import * as WholeFile from "../../network/identity/WholeFile.ts"

const keptMs = keptDays * 86_400_000

const entryOf = ({ digest, name }: ArchivedFile): string => `${name}.${digest}`

/** Several servers may share the directory, so any file can disappear. */
const unlessMissing = <A>(result: Promise<A>): Promise<A | null> =>
  result.catch((error: NodeJS.ErrnoException) => error.code === "ENOENT" ? null : Promise.reject(error))

export const layer = (directory: string): Layer.Layer<PageArchive> => {
  const entries = async (): Promise<ReadonlyArray<string>> => await unlessMissing(Fs.readdir(directory)) ?? []
  const remove = (entry: string): Promise<void> => Fs.rm(join(directory, entry), { force: true })

  const find = async (names: ReadonlyArray<string>): Promise<ReadonlyArray<ArchivedFile>> => {
    const wanted = new Set(names)
    return (await entries()).map((entry) => entry.split("."))
      .filter((parts) => parts.length === 2 && wanted.has(parts[0]!))
      .map(([name, digest]) => ({ name: name!, digest: digest! }))
  }

  const renew = async (files: ReadonlyArray<ArchivedFile>, nowMs: number): Promise<ReadonlyArray<string>> => {
    const current = new Set(files.map(entryOf))
    const stored = new Set(await entries())
    for (const entry of stored) {
      const path = join(directory, entry)
      if (current.has(entry)) await Fs.utimes(path, nowMs / 1_000, nowMs / 1_000)
      else if (((await unlessMissing(Fs.stat(path)))?.mtimeMs ?? nowMs) < nowMs - keptMs) await remove(entry)
    }
    return files.filter((file) => stored.has(entryOf(file))).map(({ name }) => name)
  }

  return Layer.succeed(PageArchive, {
    renew: (files) => Effect.flatMap(Clock.currentTimeMillis, (nowMs) => attempt(() => renew(files, nowMs))),
    store: (file, bytes) =>
      attempt(async () => {
        await Fs.mkdir(directory, { recursive: true, mode: 0o700 })
        await WholeFile.replace(directory, entryOf(file), bytes)
        for (const other of await find([file.name])) if (other.digest !== file.digest) await remove(entryOf(other))
      }),
    find: (names) => attempt(() => find(names)),
    read: (file) => attempt(() => unlessMissing(Fs.readFile(join(directory, entryOf(file)))))
  })
}
