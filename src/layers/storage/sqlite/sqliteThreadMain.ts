/** The worker thread that owns the embedded storage's file. `SqliteThread.ts` starts it. */
import { parentPort, workerData } from "node:worker_threads"
import { problemOf } from "./SqliteFile.ts"
import { open } from "./SqliteOperations.ts"
import type { Answer, Request, Start } from "./SqliteThread.ts"

const port = parentPort!
const { file, format } = workerData as Start
let opened: ReturnType<typeof open> | null = null

const answer = ([name, ...values]: Request): Answer => {
  try {
    opened ??= open(file, format)
    return { value: (opened.operations[name] as (...all: ReadonlyArray<unknown>) => unknown)(...values) }
  } catch (error) {
    return { problem: problemOf(file, error) }
  }
}

port.on("message", (request: Request) => {
  port.postMessage(answer(request))
  if (!["append", "commit", "transfer", "writePlayers"].includes(request[0])) return
  try {
    opened?.maintain()
  } catch {
    // The write-ahead log keeps the data, and this is tried again. If the disk stays full, a later write reports it.
  }
})
