/** The worker thread that does the disk I/O. `RaftStorageSqlite.ts` starts it with the directory as `workerData`. */
import { parentPort, workerData } from "node:worker_threads"
import { StorageDatabase } from "./StorageDatabase.ts"
import { Refusal, Unwritten } from "./StorageRefusal.ts"
import { type Answer, type Request, unpacked } from "./StorageThread.ts"

const port = parentPort!
let database: StorageDatabase | null = null

const open = (): StorageDatabase => database ??= new StorageDatabase(workerData)

const answer = (request: Request): Answer => {
  switch (request._tag) {
    case "load":
      return { _tag: "loaded", stored: open().load() }
    case "write":
      open().write(unpacked(request.writes))
      return { _tag: "written" }
    case "close":
      database?.close()
      port.close()
      return { _tag: "closed" }
  }
}

port.on("message", (request: Request) => {
  let reply: Answer
  try {
    reply = answer(request)
  } catch (error) {
    reply = error instanceof Unwritten
      ? { _tag: "unwritten", problem: error.message, detail: error.refusal.message }
      : error instanceof Refusal
      ? { _tag: "refused", reason: error.reason, detail: error.message }
      : { _tag: "broken", detail: error instanceof Error ? error.stack ?? error.message : String(error) }
  }
  port.postMessage(reply)
})
