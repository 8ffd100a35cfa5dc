/**
 * The list of a built app's files whose names contain a hash of their contents. The build writes it, because a name such
 * as `level-tutorial.json` looks just as hashed. It is hidden, so it is never served.
 */
import { Option, Schema } from "effect"
import { readFileSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"

export const fileName = ".hostless-hashed.json"

const decode = Schema.decodeOption(Schema.parseJson(Schema.Array(Schema.String)))

/** Paths have no leading slash. Null if the build has left no usable list, in which case no name is known to be hashed. */
export const read = (directory: string): ReadonlySet<string> | null =>
  Option.liftThrowable(() => readFileSync(join(directory, fileName), "utf8"))().pipe(
    Option.flatMap(decode),
    Option.match({ onNone: () => null, onSome: (paths) => new Set(paths) })
  )

export const write = (directory: string, paths: Iterable<string>): void =>
  writeFileSync(join(directory, fileName), `${JSON.stringify([...paths].sort())}\n`)

/** Returns a test for whether a file of the app never changes. A deploy may replace the app while it is being served. */
export const watch = (directory: string): (path: string) => boolean => {
  let version: string | null = null
  let hashed: ReadonlySet<string> | null = null
  return (path) => {
    const info = Option.getOrNull(Option.liftThrowable(() => statSync(join(directory, fileName)))())
    const current = info && `${info.ino} ${info.size} ${info.ctimeMs}`
    if (current !== version) hashed = read(directory)
    version = current
    return isInNodeFolder(path) || hashed?.has(path) === true
  }
}

/** `hostless build` names this folder by a hash of all its files. */
export const isInNodeFolder = (path: string): boolean => /^hostless-[0-9a-f]{12}\//.test(path)
