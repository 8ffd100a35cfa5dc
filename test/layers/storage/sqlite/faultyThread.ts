/**
 * Stands in for the embedded storage's thread, and runs the real one in a process that has `faultyDisk.c` preloaded. This file
 * is also that process's program.
 */
import { fork } from "node:child_process"
import { realpathSync } from "node:fs"
import { dirname } from "node:path"
import { parentPort, Worker, workerData } from "node:worker_threads"

if (parentPort === null) {
  const thread = new Worker(process.env["FAULTY_DISK_THREAD"]!, { workerData: JSON.parse(process.argv[2]!) })
  thread.on("message", (answer) => process.send!(answer))
  process.on("message", (request) => thread.postMessage(request))
  process.on("disconnect", () => process.kill(process.pid, "SIGKILL"))
} else {
  const port = parentPort
  const home = realpathSync(dirname(dirname(workerData.file)))
  const child = fork(import.meta.filename, [JSON.stringify(workerData)], {
    env: { ...process.env, FAULTY_DISK: home, LD_PRELOAD: process.env["FAULTY_DISK_LIBRARY"] },
    execArgv: [],
    serialization: "advanced"
  })
  child.on("message", (answer) => port.postMessage(answer))
  child.on("exit", () => process.exit())
  port.on("message", (request) => child.send(request))
}
