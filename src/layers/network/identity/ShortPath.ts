/** A Unix socket's path is limited to about 100 bytes, so sockets in a deep directory are reached through an alias. */
import { Effect, type Scope } from "effect"
import { existsSync } from "node:fs"
import * as Fs from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"

const attempt = <A>(run: () => Promise<A>): Effect.Effect<A, Error> =>
  Effect.tryPromise({ try: run, catch: (error) => error as Error })

/** Linux has a path for every open file descriptor. This needs no writable temporary directory. */
const byDescriptor = (directory: string): Effect.Effect<string, Error, Scope.Scope> =>
  Effect.acquireRelease(
    attempt(() => Fs.open(directory, "r")),
    (handle) => Effect.ignore(attempt(() => handle.close()))
  ).pipe(Effect.map(({ fd }) => `/proc/self/fd/${fd}`))

/** A symbolic link in a new private temporary directory. */
const byLink = Effect.fnUntraced(function*(directory: string, bytesMax: number) {
  const parent = Buffer.byteLength(join(tmpdir(), "hl-XXXXXX", "d")) <= bytesMax ? tmpdir() : "/tmp"
  const own = yield* Effect.acquireRelease(
    attempt(() => Fs.mkdtemp(join(parent, "hl-"))),
    (own) => Effect.ignore(attempt(() => Fs.rm(own, { recursive: true })))
  )
  yield* attempt(() => Fs.symlink(directory, join(own, "d")))
  return join(own, "d")
})

/** A path of at most `bytesMax` that leads to the absolute path `directory` while the scope is open. */
export const to = (
  directory: string,
  bytesMax: number,
  hasProcfs: boolean = existsSync("/proc/self/fd")
): Effect.Effect<string, Error, Scope.Scope> =>
  Buffer.byteLength(directory) <= bytesMax
    ? Effect.succeed(directory)
    : hasProcfs
    ? byDescriptor(directory)
    : byLink(directory, bytesMax)
