/** The worker thread that owns a SQLite file. `SqliteWorker.ts` starts it. */
import { workerData } from "node:worker_threads"
import { problemOf } from "./SqliteErrors.ts"
import type { Answer, AnyOperations, Message, Request, Start, Task } from "./SqliteWorker.ts"

interface Opened {
  readonly operations: AnyOperations
  /** The work that follows a write, and that its answer need not wait for. */
  readonly maintain: () => void
}

/** Loads only the task's own code, because Raft's needs Effect and the others do not. */
const openerOf = async (task: Task): Promise<() => Opened> => {
  switch (task.kind) {
    case "cluster": {
      const { open } = await import("../server/storage/embedded/SqliteOperations.ts")
      return () => open(task.file, task.format)
    }
    case "raft": {
      const { open } = await import("../consensus/storage/RaftOperations.ts")
      return () => open(task.file)
    }
    case "statements": {
      const { open } = await import("./StatementOperations.ts")
      return () => open(task.file, task.isShared, task.setup)
    }
  }
}

const writes: ReadonlySet<string> = new Set(["append", "commit", "transfer", "write", "writePlayers"])

const { port, task } = workerData as Start
const open = await openerOf(task)
let opened: Opened | null = null

const answer = ([name, ...values]: Request): Answer => {
  try {
    opened ??= open()
    return { value: (opened.operations[name] as (...all: ReadonlyArray<unknown>) => unknown)(...values) }
  } catch (error) {
    return { problem: problemOf(task.file, error) }
  }
}

port.on("message", (request: Request) => {
  port.postMessage(answer(request))
  if (!writes.has(request[0])) return
  try {
    opened?.maintain()
  } catch (error) {
    // The write-ahead log keeps the data, and a later write tries again.
    port.postMessage({ checkpointProblem: problemOf(task.file, error) } satisfies Message)
  }
})
