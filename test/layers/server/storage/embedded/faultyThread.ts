/**
 * Stands in for the embedded storage's thread, and runs the real one in a process that has `faultyDisk.c` preloaded. This file
 * is also that process's program.
 */
import { fork } from "node:child_process"
import { realpathSync } from "node:fs"
import { dirname } from "node:path"
import { isMainThread, MessageChannel, Worker, workerData } from "node:worker_threads"
import type { Start } from "../../../../../src/layers/sqlite/SqliteWorker.ts"

if (isMainThread) {
  const { port1, port2 } = new MessageChannel()
  const start: Start = { task: JSON.parse(process.argv[2]!), port: port2 }
  new Worker(process.env["FAULTY_DISK_THREAD"]!, { workerData: start, transferList: [port2] }).unref()
  port1.on("message", (answer) => process.send!(answer))
  process.on("message", (request) => port1.postMessage(request))
  process.on("disconnect", () => process.kill(process.pid, "SIGKILL"))
} else {
  const { port, task } = workerData as Start
  const home = realpathSync(dirname(dirname(task.file)))
  const child = fork(import.meta.filename, [JSON.stringify(task)], {
    env: { ...process.env, FAULTY_DISK: home, LD_PRELOAD: process.env["FAULTY_DISK_LIBRARY"] },
    execArgv: [],
    serialization: "advanced"
  })
  child.on("message", (answer) => port.postMessage(answer))
  child.on("exit", () => process.exit())
  port.on("message", (request) => child.send(request))
}
