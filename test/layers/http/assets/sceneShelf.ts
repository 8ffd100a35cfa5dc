/** A directory with a scene in it, for tests. */
import { Effect } from "effect"
import { spawnSync } from "node:child_process"
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

/** Node cannot create a named pipe by itself. */
export const hasMkfifo = spawnSync("mkfifo").error === undefined

/** The directory also has unrelated files. Each file contains its own name. */
export const shelf = Effect.acquireRelease(
  Effect.sync(() => {
    const directory = mkdtempSync(join(tmpdir(), "hostless-scene-"))
    for (const inner of ["coins/deep", "coins/.hidden", "coins2", "letters"]) {
      mkdirSync(join(directory, inner), { recursive: true })
    }
    const files = ["coins.js", "coins/coin.png", "coins/deep/part.js", "coins/notes.txt", "coins/.hidden/x.png"]
    for (const file of [...files, "photo.png", "other.js", "letters/love.png", "coins2/x.png"]) {
      writeFileSync(join(directory, file), file)
    }
    symlinkSync("coin.png", join(directory, "coins/same.png"))
    symlinkSync("../photo.png", join(directory, "coins/out.png"))
    symlinkSync("../letters", join(directory, "coins/letters"))
    symlinkSync(".hidden/x.png", join(directory, "coins/shown.png"))
    symlinkSync("notes.txt", join(directory, "coins/notes.png"))
    if (hasMkfifo) spawnSync("mkfifo", [join(directory, "coins/pipe.png")])
    return directory
  }),
  (directory) => Effect.sync(() => rmSync(directory, { recursive: true }))
)
