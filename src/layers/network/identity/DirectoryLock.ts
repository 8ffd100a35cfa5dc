/**
 * An exclusive lock on a directory that is released however the process ends.
 *
 * The lock is a listening Unix socket, which the operating system closes with its process. The socket's file stays
 * behind, though, and removing a stale file could race with a process that has just created a new one. So every process
 * creates a file with a unique name, and fails to get the lock if another file answers. Each process listens before it
 * scans the directory, so of two processes the later one always sees the other. If two start together, the one with the
 * lower name waits for the other to give up.
 *
 * The sockets are in the directory itself, so that all processes meet there, whatever their user, environment or path to
 * it. Only on a file system without sockets, such as exFAT, are they in a directory under /tmp.
 *
 * On Windows the lock is a named pipe, which is exclusive and ends with its process.
 */
import { Effect, Schema, Scope } from "effect"
import { createHash, randomBytes } from "node:crypto"
import * as Fs from "node:fs/promises"
import type { Server, Socket } from "node:net"
import { join } from "node:path"
import { DetailedError } from "../../../services/node/DetailedError.ts"
import * as Guarded from "../sockets/Guarded.ts"
import * as OwnDirectory from "./OwnDirectory.ts"
import * as ShortPath from "./ShortPath.ts"

export class LockError extends DetailedError<LockError>()("LockError", {
  reason: Schema.Literal("locked", "failed")
}) {}

/** The longest portable socket path, in bytes, minus the length of our file names. */
const pathBytesMax = 100 - 32
const lockName = /^lock-[0-9a-f]{16}$/
/** How long to wait for a competing process to give up. */
const contestMs = 2_000
const askAgainMs = 20

/** A process that accepts a connection but does not answer within this time is suspended, and still holds the lock. */
const answerMs = 1_000

type Answer = "held" | "contending" | "gone"

const answers: Readonly<Record<string, Answer | "closing">> = {
  ECONNREFUSED: "gone",
  ENOENT: "gone",
  ENOTSOCK: "gone",
  ECONNRESET: "closing"
}

const failed = (cause: unknown): LockError =>
  new LockError({ reason: "failed", detail: cause instanceof Error ? cause.message : String(cause) })

const attempt = <A>(evaluate: () => Promise<A>): Effect.Effect<A, LockError> =>
  Effect.tryPromise({ try: evaluate, catch: failed })

/** The errors of a file system that cannot hold sockets. */
const unsupported: ReadonlySet<string | undefined> = new Set(["EPERM", "ENOTSUP", "EOPNOTSUPP", "EINVAL", "ENOSYS"])

/** The directory for the sockets of `real`, if its file system cannot hold them. */
const standIn = (real: string): string =>
  join("/tmp", `hostless-${createHash("sha256").update(real).digest("hex").slice(0, 16)}`)

const listen = (server: Server, path: string): Effect.Effect<void, NodeJS.ErrnoException> =>
  Effect.async((resume) => {
    server.once("error", (error) => resume(Effect.fail(error)))
    server.listen(path, () => resume(Effect.void))
  })

const closed = (server: Server): Effect.Effect<void> =>
  Effect.async((resume) => void server.close(() => resume(Effect.void)))

const say = (socket: Socket, word: "h" | "c"): void => {
  socket.end(word, () => socket.destroy())
}

/** A listener that closes while it is being asked resets the connection, and is gone on the next attempt. */
const askAgainMax = 5

/** Asks the process behind a socket file. It answers one byte: `h` once it holds the lock, `c` while it contends. */
const ask = (path: string): Effect.Effect<Answer> =>
  Effect.repeat(askOnce(path), { until: (answer): boolean => answer !== "closing", times: askAgainMax }).pipe(
    Effect.map((answer) => answer === "closing" ? "held" : answer),
    Effect.timeoutTo({ duration: answerMs, onSuccess: (answer) => answer, onTimeout: (): Answer => "held" })
  )

const askOnce = (path: string): Effect.Effect<Answer | "closing"> =>
  Effect.async<Answer | "closing">((resume) => {
    const socket = Guarded.connect({ path })
    let answer: Answer | "closing" | null = null
    socket.on("data", (data) => {
      answer = data[0] === 0x63 ? "contending" : "held"
    })
    // A process that accepts connections is alive, whatever it answers.
    socket.on("connect", () => answer ??= "contending")
    socket.on("error", (error: NodeJS.ErrnoException) => {
      answer ??= answers[error.code ?? ""] ?? "held"
    })
    socket.on("close", () => resume(Effect.succeed(answer ?? "gone")))
    return Effect.sync(() => socket.destroy())
  })

const taken = new LockError({ reason: "locked", detail: "another process holds the lock" })

/**
 * Locks an existing directory while the scope is open. Fails with `LockError` `locked` if another process holds the
 * lock.
 */
export const acquire = (directory: string): Effect.Effect<void, LockError, Scope.Scope> =>
  process.platform === "win32" ? acquirePipe(directory) : acquireSocket(directory)

const acquireSocket = Effect.fnUntraced(function*(directory: string) {
  const real = yield* attempt(() => Fs.realpath(directory))
  if (yield* lockIn(real)) return
  // The owner is checked, because another user could create the directory first and hold the lock for ever.
  const shared = standIn(real)
  yield* attempt(() => OwnDirectory.makeInShared(shared))
  if (!(yield* lockIn(shared))) return yield* failed("its file system does not support Unix sockets")
})

/** Takes the lock with a socket in `sockets`. Returns false if its file system cannot hold one. */
const lockIn = (sockets: string): Effect.Effect<boolean, LockError, Scope.Scope> =>
  Effect.flatMap(Effect.scope, (lock) =>
    Effect.scoped(Effect.gen(function*() {
      const short = yield* Effect.mapError(ShortPath.to(sockets, pathBytesMax), failed)
      const id = randomBytes(8).toString("hex")
      const first = `new-${id}`
      const ownName = `lock-${id}`
      let holds = false
      const server = yield* Effect.acquireRelease(
        Effect.sync(() => Guarded.server({}).on("connection", (socket) => say(socket, holds ? "h" : "c")).unref()),
        (server) => Effect.zipRight(remove(join(sockets, ownName)), closed(server))
      ).pipe(Scope.extend(lock))
      // Listen under a temporary name first, so that a lock file answers from the moment it exists.
      const error = yield* Effect.match(listen(server, join(short, first)), {
        onFailure: (error) => error,
        onSuccess: () => null
      })
      if (error !== null) return unsupported.has(error.code) ? false : yield* failed(error)
      // Another user must be able to connect, or could not tell a killed process from a running one.
      yield* Effect.ignore(attempt(() => Fs.chmod(join(sockets, first), 0o666)))
      yield* attempt(() => Fs.rename(join(sockets, first), join(sockets, ownName)))
      // Count attempts rather than time, so that a slow disk or a busy machine is not mistaken for a contender.
      for (let attempts = 1; (yield* contendersIn(short, ownName)) > 0; attempts++) {
        if (attempts * askAgainMs >= contestMs) return yield* taken
        yield* Effect.sleep(askAgainMs)
      }
      holds = true
      return true
    })))

/** A stale entry that cannot be removed does no harm. */
const remove = (path: string): Effect.Effect<void> => Effect.ignore(attempt(() => Fs.unlink(path)))

/** Counts the processes that must give up before `ownName` holds the lock. Fails if this one must. */
const contendersIn = Effect.fnUntraced(function*(sockets: string, ownName: string) {
  let contenders = 0
  for (const name of yield* attempt(() => Fs.readdir(sockets))) {
    if (!lockName.test(name) || name === ownName) continue
    const answer = yield* ask(join(sockets, name))
    if (answer === "held") return yield* taken
    if (answer === "gone") yield* remove(join(sockets, name))
    else if (name < ownName) return yield* taken
    else contenders += 1
  }
  return contenders
})

const acquirePipe = Effect.fnUntraced(function*(directory: string) {
  const real = yield* attempt(() => Fs.realpath(directory))
  const hash = createHash("sha256").update(real.toLowerCase()).digest("hex").slice(0, 32)
  const server = yield* Effect.acquireRelease(
    Effect.sync(() => Guarded.server({}).on("connection", (socket) => say(socket, "h")).unref()),
    closed
  )
  yield* Effect.mapError(
    listen(server, `\\\\.\\pipe\\hostless-${hash}`),
    (error) => error.code === "EADDRINUSE" || error.code === "EACCES" ? taken : failed(error)
  )
})
