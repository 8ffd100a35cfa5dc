/**
 * The SQLite files that this process has locked.
 *
 * POSIX drops a process's locks on a file when the process closes any handle of that file, on any thread. So code that
 * opens files by a name that it did not choose must ask here first. The list is a module's variable because the locks
 * belong to the process, not to a node.
 */
import { Effect, type Scope } from "effect"
import { closeSync, fstatSync, type Stats, statSync } from "node:fs"

interface LockedFile {
  readonly path: string
  /** Handles that are closed when the lock ends. */
  readonly handles: Array<number>
}

const locked = new Set<LockedFile>()

/** Compares inodes, because a link is the same file under another name. */
const find = ({ dev, ino }: Stats): LockedFile | undefined =>
  [...locked].find(({ path }) => {
    const own = statSync(path, { throwIfNoEntry: false })
    return own?.ino === ino && own.dev === dev
  })

/** Whether the file must not be opened. */
export const has = (file: Stats): boolean => find(file) !== undefined

/** Closes a handle as soon as that drops no lock. */
export const close = (handle: number): void => {
  const file = find(fstatSync(handle))
  if (file === undefined) closeSync(handle)
  else file.handles.push(handle)
}

/** Lists the file until the scope closes. The scope must outlast the file's connections. */
export const add = (path: string): Effect.Effect<void, never, Scope.Scope> =>
  Effect.suspend(() => {
    const file: LockedFile = { path, handles: [] }
    return Effect.asVoid(Effect.acquireRelease(
      Effect.sync(() => locked.add(file)),
      () =>
        Effect.sync(() => {
          locked.delete(file)
          for (const handle of file.handles) closeSync(handle)
        })
    ))
  })
