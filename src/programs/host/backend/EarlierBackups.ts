/** Decides what becomes of the backup whose path a new one takes. */
import { Effect } from "effect"
import { open, rename, stat } from "node:fs/promises"
import * as OutputFile from "../../cli/OutputFile.ts"
import * as BackupFile from "./BackupFile.ts"

export interface Kept {
  readonly path: string
  readonly reason: "storage" | "history" | "version"
}

export const kind: OutputFile.Kind = { kind: "a backup", startsLike: BackupFile.startsLikeBackup }

const isOfSameStorage = (a: BackupFile.Header, b: BackupFile.Header): boolean =>
  a.game === b.game && (a.origins ?? []).some((one) => b.origins?.includes(one))

/** Whether the storage had been through backup `a` when `b` was taken. It has not if it has come back from an older copy. */
const precedes = (a: BackupFile.Header, b: BackupFile.Header): boolean => {
  const last = a.backups?.at(-1)
  return last === undefined || (b.backups ?? []).some((one) => one.process === last.process && one.count >= last.count)
}

/** Whether a backup that began later has taken the path meanwhile. */
export const isOvertaken = (path: string, own: BackupFile.Header): Effect.Effect<boolean, string> =>
  !OutputFile.holdsData(path) ? Effect.succeed(false) : Effect.map(
    BackupFile.headerOf(path),
    (other) => other !== null && isOfSameStorage(other, own) && precedes(own, other) && !precedes(other, own)
  )

/** Creating the file first makes sure that nothing else has the name. */
const renameByDate = async (path: string, atMs: number | undefined): Promise<string> => {
  const stem = `${path}.${new Date(atMs ?? (await stat(path)).mtimeMs).toISOString().replace(/:|\.\d+/g, "")}`
  for (let number = 1;; number++) {
    const name = number === 1 ? stem : `${stem}-${number}`
    const file = await open(name, "wx", 0o600).catch((error: NodeJS.ErrnoException) =>
      error.code === "EEXIST" ? null : Promise.reject(error)
    )
    if (file === null) continue
    await file.close()
    await rename(path, name)
    return name
  }
}

/**
 * Renames the file at `path` unless the backup with this header may replace it. One of another storage may be the only copy of
 * that storage, and one of another version the only way back from a faulty migration. Returns the files that it has renamed.
 */
export const makeWay = Effect.fnUntraced(
  function*(path: string, next: BackupFile.Header): Effect.fn.Return<ReadonlyArray<Kept>, string> {
    if (!OutputFile.holdsData(path)) return []
    yield* OutputFile.check(path, kind)
    const attempt = BackupFile.attemptAt("rename", path)
    const earlier = yield* BackupFile.headerOf(path)
    const isOther = earlier === null || !isOfSameStorage(earlier, next)
    if (isOther || !precedes(earlier, next)) {
      return [{
        path: yield* attempt(() => renameByDate(path, earlier?.atMs)),
        reason: isOther ? "storage" : "history"
      }]
    }
    if (earlier.version === next.version) return []
    const name = `${path}.v${earlier.version}`
    const displaced = yield* makeWay(name, earlier)
    yield* attempt(() => rename(path, name))
    return [{ path: name, reason: "version" }, ...displaced]
  }
)
