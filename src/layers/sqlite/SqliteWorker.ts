/** Runs a SQLite file on a worker thread, so that a sync never delays a tick. */
import { Deferred, Effect, Runtime, type Scope } from "effect"
import { fileURLToPath } from "node:url"
import { MessageChannel, type MessagePort, Worker } from "node:worker_threads"
import { ClusterStorageError } from "../../services/cluster/ClusterStorage.ts"
import * as Lane from "./Lane.ts"
import * as LockedFiles from "./LockedFiles.ts"

/** The file, and which operations the thread offers on it. */
export type Task =
  | { readonly kind: "cluster"; readonly file: string; readonly format: number }
  | { readonly kind: "raft"; readonly file: string }
  | { readonly kind: "statements"; readonly file: string; readonly isShared: boolean; readonly setup: string }

/** Others post to a thread's `parentPort` too, such as Node's loader under `--watch`, so ours has a port of its own. */
export interface Start {
  readonly task: Task
  readonly port: MessagePort
}

/** Each request gets one answer, in order. */
export type Request = readonly [name: string, ...values: ReadonlyArray<unknown>]
export type Answer = { readonly value: unknown } | { readonly problem: string }
export type Message = Answer | { readonly checkpointProblem: string }

export type AnyOperations = Readonly<Record<string, (...values: never) => unknown>>

/**
 * A request may run even if its caller is interrupted. It fails with `away` if the operation does, and with `refused` once
 * the thread has ended.
 */
export type Ask<Operations extends AnyOperations> = <Name extends keyof Operations & string>(
  name: Name,
  ...values: Parameters<Operations[Name]>
) => Effect.Effect<ReturnType<Operations[Name]>, ClusterStorageError>

export interface SqliteWorker<Operations extends AnyOperations> {
  readonly ask: Ask<Operations>
  /** Fails when the thread ends. */
  readonly ended: Effect.Effect<never, ClusterStorageError>
}

/** How long shutdown waits for a thread whose disk hangs. */
export const closeMs = 5_000

const built = fileURLToPath(new URL("./sqliteThreadMain.js", import.meta.url))
/** The most requests that the thread holds at once. */
const requestsMax = 8
const warnEveryMs = 60_000

/** The thread starts with the first request. `script` is its path, by default the one built next to this module. */
export const make = <Operations extends AnyOperations>(
  task: Task,
  script: string = built
): Effect.Effect<SqliteWorker<Operations>, never, Scope.Scope> =>
  Effect.gen(function*() {
    const { file } = task
    const runtime = yield* Effect.runtime()
    const clock = yield* Effect.clock
    const ended = yield* Deferred.make<never, ClusterStorageError>()
    const waiting: Array<(answer: Effect.Effect<never, ClusterStorageError>) => void> = []
    let failure: ClusterStorageError | null = null
    let warnedAtMs = -Infinity
    let thread: { readonly worker: Worker; readonly port: MessagePort } | null = null

    const fail = (detail: string): void => {
      failure ??= new ClusterStorageError({ reason: "refused", detail })
      Deferred.unsafeDone(ended, Effect.fail(failure))
      for (const resume of waiting.splice(0)) resume(Effect.fail(failure))
    }
    const onMessage = (message: Message): void => {
      if ("value" in message) return waiting.shift()?.(Effect.succeed(message.value as never))
      if ("problem" in message) {
        return waiting.shift()?.(Effect.fail(new ClusterStorageError({ reason: "away", detail: message.problem })))
      }
      if (clock.unsafeCurrentTimeMillis() - warnedAtMs < warnEveryMs) return
      warnedAtMs = clock.unsafeCurrentTimeMillis()
      const notes = { file, cause: message.checkpointProblem }
      Runtime.runSync(runtime, Effect.annotateLogs(Effect.logWarning("checkpoint failed"), notes))
    }
    const start = (): NonNullable<typeof thread> => {
      const { port1, port2 } = new MessageChannel()
      const worker = new Worker(script, {
        workerData: { task, port: port2 } satisfies Start,
        transferList: [port2],
        // The thread must not load the program's preloads.
        execArgv: [],
        // It keeps next to nothing, so a small young generation saves memory at no cost.
        resourceLimits: { maxYoungGenerationSizeMb: 2 }
      })
      worker.on("error", (error: Error) => fail(`The storage thread for ${file} failed (${error.message}).`))
      worker.on("exit", () => fail(`The storage thread for ${file} has exited.`))
      return { worker, port: port1.on("message", onMessage) }
    }

    yield* LockedFiles.add(file)
    yield* Effect.addFinalizer(() =>
      Effect.promise(async () => {
        await thread?.worker.terminate()
        fail(`${file} has been closed.`)
      })
    )
    const inTurn = Lane.make(requestsMax)
    const ask = (...request: Request): Effect.Effect<never, ClusterStorageError> =>
      inTurn<never, ClusterStorageError>((resume) => {
        if (failure !== null) return resume(Effect.fail(failure))
        thread ??= start()
        thread.port.postMessage(request)
        waiting.push(resume)
      })
    return { ask, ended: Deferred.await(ended) }
  })
