/** Protects existing files from commands that write to a path that the user named. */
import { Effect } from "effect"
import { closeSync, existsSync, openSync, readSync, statSync } from "node:fs"
import { format, parse } from "node:path"

const startBytes = 4_096

/** Whether writing to the path would destroy data. It would not for an empty file, a pipe or a device. */
export const holdsData = (path: string): boolean => {
  try {
    const stats = statSync(path)
    return stats.isFile() && stats.size > 0
  } catch {
    // The write reports any problem with the path.
    return false
  }
}

const startOf = (path: string): Buffer => {
  const file = openSync(path, "r")
  try {
    const start = Buffer.alloc(startBytes)
    return start.subarray(0, readSync(file, start))
  } finally {
    closeSync(file)
  }
}

export interface Kind {
  /** What the command writes, such as "a trace". */
  readonly kind: string
  /** The option that names the file. */
  readonly option?: string
  /** Whether a file that starts with these bytes is of that kind. */
  readonly startsLike: (start: Buffer) => boolean
}

/** Fails with a message for the user if the path holds something other than the command's own kind of output. */
export const check = (path: string, { kind, option, startsLike }: Kind): Effect.Effect<void, string> =>
  Effect.try(() => !holdsData(path) || startsLike(startOf(path))).pipe(
    Effect.orElseSucceed(() => false),
    Effect.flatMap((isSafe) =>
      isSafe
        ? Effect.void
        : Effect.fail(
          `${path} already exists and is not ${kind}. Delete it, or choose another file${
            option ? ` with ${option}` : ""
          }.`
        )
    )
  )

/** The first unused name beside the path: `match.1.txt`, `match.2.txt` and so on for `match.txt`. */
export const backupOf = (path: string): string => {
  const { dir, ext, name } = parse(path)
  for (let number = 1;; number++) {
    const backup = format({ dir, name: `${name}.${number}`, ext })
    if (!existsSync(backup)) return backup
  }
}
