/** Logs the files that exist but are not served, because their 404 looks like that of a missing file. */
import { Effect } from "effect"
import { stat } from "node:fs/promises"
import { join, posix } from "node:path"

/** Through a link to its own folder, a file has any number of paths. */
const loggedMax = 1_000

/** Returns a function to call with each untrusted path that got a 404. It logs each file once. */
export const logger = (directory: string): (path: string) => Effect.Effect<void> => {
  const logged = new Set<string>()
  return Effect.fnUntraced(function*(path) {
    const file = posix.join("/", path.replaceAll("\\", "/"))
    const isFile = yield* Effect.promise(() => stat(join(directory, file)).then((info) => info.isFile(), () => false))
    if (!isFile || logged.has(file) || logged.size >= loggedMax) return
    logged.add(file)
    yield* Effect.annotateLogs(Effect.logWarning("file withheld"), {
      file,
      hint: "Hidden files, secrets, source maps and links out of the folder are never served."
    })
  })
}
