/** Runs the servers of built checkouts side by side, and reads their CPU time. It needs Linux. */
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs"
import { tmpdir } from "node:os"
import { basename, join, resolve } from "node:path"

const children = new Set()

export const stop = (child, signal = "SIGKILL") => {
  children.delete(child)
  child.kill(signal)
}

export const stopAll = () => children.forEach((child) => stop(child))

const folder = mkdtempSync(join(tmpdir(), "hostless-bench-"))
process.on("exit", () => {
  stopAll()
  rmSync(folder, { recursive: true, maxRetries: 3 })
})

/** Creates a project that has the checkout as its `hostless` and copies of these files, and returns its directory. */
export const projectFor = (checkout, files) => {
  const project = mkdtempSync(join(folder, "project-"))
  mkdirSync(join(project, "node_modules"))
  symlinkSync(resolve(checkout), join(project, "node_modules/hostless"))
  for (const file of files) copyFileSync(file, join(project, basename(file)))
  return project
}

/** The benchmark fails if the child exits before it is stopped. */
export const watched = (child) => {
  children.add(child)
  return child.on("exit", (code) => {
    if (children.has(child)) throw new Error(`${child.spawnargs.join(" ")} exited with code ${code}.`)
  })
}

/** The sum of all threads. */
export const cpuMs = (pid) =>
  readdirSync(`/proc/${pid}/task`)
    .reduce((sum, thread) => sum + parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "latin1")) / 1e6, 0)

export const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1]
