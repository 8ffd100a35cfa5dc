/**
 * Lets this worker run only when a core has nothing else to do, so that it cannot delay the processes of other tests.
 * A worker does this itself, because Vitest gives it only a minute to start.
 */
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"

const isIdle = Symbol.for("hostless/test/idle")

if (!(isIdle in globalThis)) {
  Reflect.set(globalThis, isIdle, true)
  execFileSync("chrt", ["--idle", "--all-tasks", "--pid", "0", String(process.pid)])
  try {
    // Linux divides the cores between sessions first, and a browser has its own. .ci/run gives this run one too.
    writeFileSync("/proc/self/autogroup", "19")
  } catch {
    // The kernel has no such groups, or another worker has just done the same.
  }
}
