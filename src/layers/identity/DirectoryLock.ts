/**
 * An exclusive lock on a directory that is released however the process ends.
 *
 * The lock is a listening Unix socket, which the operating system closes with its process. The socket's file stays
 * behind, though, and removing a stale file could race with a process that has just created a new one. So every process
 * creates a file with a unique name, and fails to get the lock if another file answers. Each process listens before it
 * scans the directory, so of two processes the later one always sees the other. If two start together, the one with the
 * lower name waits for the other to give up.
 *
 * On Windows the lock is a named pipe, which is exclusive and ends with its process.
 */
import { Effect, Schedule, Schema, type Scope } from "effect"
import { createHash, randomBytes } from "node:crypto"
import * as Fs from "node:fs/promises"
import type { Server, Socket } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { Told } from "../../services/Told.ts"
import * as Guarded from "../sockets/Guarded.ts"
import * as OwnDirectory from "./OwnDirectory.ts"

export class LockError extends Told<LockError>()("LockError", {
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
  ECONNRESET: "closing"
}

const failed = (cause: unknown): LockError =>
  new LockError({ reason: "failed", detail: cause instanceof Error ? cause.message : String(cause) })

const attempt = <A>(evaluate: () => Promise<A>): Effect.Effect<A, LockError> =>
  Effect.tryPromise({ try: evaluate, catch: failed })

/**
 * The directory for the lock's sockets: the locked directory itself or, if its path is too long, one in the temporary
 * directory. Its owner is checked, because another user could create it first and hold the lock for ever.
 */
const socketDirectory = Effect.fnUntraced(function*(directory: string) {
  const real = yield* attempt(() => Fs.realpath(directory))
  if (Buffer.byteLength(real) <= pathBytesMax) return real
  const short = join(tmpdir(), `hostless-${createHash("sha256").update(real).digest("hex").slice(0, 16)}`)
  yield* attempt(() => OwnDirectory.makeInShared(short))
  return short
})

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
  const sockets = yield* socketDirectory(directory)
  const id = randomBytes(8).toString("hex")
  const mine = `lock-${id}`
  const at = (name: string) => join(sockets, name)
  let holds = false
  const server = yield* Effect.acquireRelease(
    Effect.sync(() => Guarded.server({}).on("connection", (socket) => say(socket, holds ? "h" : "c")).unref()),
    (server) =>
      Effect.zipRight(
        Effect.ignore(attempt(() => Fs.rm(at(mine), { force: true }))),
        closed(server)
      )
  )
  // Listen under a temporary name first, so that a lock file answers from the moment it exists.
  yield* Effect.mapError(listen(server, at(`new-${id}`)), failed)
  yield* attempt(() => Fs.rename(at(`new-${id}`), at(mine)))

  const look = Effect.gen(function*() {
    const names = yield* attempt(() => Fs.readdir(sockets))
    let contenders = 0
    for (const name of names) {
      if (!lockName.test(name) || name === mine) continue
      const answer = yield* ask(at(name))
      if (answer === "held") return yield* taken
      if (answer === "gone") yield* attempt(() => Fs.rm(at(name), { force: true }))
      else if (name < mine) return yield* taken
      else contenders += 1
    }
    return contenders
  })
  yield* look.pipe(
    Effect.repeat({ until: (contenders) => contenders === 0, schedule: Schedule.spaced(askAgainMs) }),
    Effect.timeoutFail({ duration: contestMs, onTimeout: () => taken })
  )
  holds = true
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
