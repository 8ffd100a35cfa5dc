import { spawn } from "node:child_process"
import { once } from "node:events"
import { closeSync, openSync, writeSync } from "node:fs"
import type { Exit } from "./search.ts"

/** How long a command has to clean up after SIGINT. */
const cleanUpMs = 10_000

/** Runs a command with its output in `log`. After `limitMs`, or when cancelled, it is stopped with all its children. */
export const runShell = async (command: string, log: string, limitMs: number, cancel: AbortSignal): Promise<Exit> => {
  const output = openSync(log, "w")
  writeSync(output, `$ ${command}\n`)
  const env = { ...process.env, NO_COLOR: "1" }
  const child = spawn(command, { shell: true, detached: true, env, stdio: ["ignore", output, output] })
  closeSync(output)
  /** Returns whether the group still has a process. */
  const signalGroup = (signal: NodeJS.Signals | 0): boolean => {
    try {
      return process.kill(-child.pid!, signal)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ESRCH") return false
      throw error
    }
  }
  const endGroup = async (): Promise<void> => {
    signalGroup("SIGINT")
    for (let waitedMs = 0; waitedMs < cleanUpMs && signalGroup(0); waitedMs += 100) {
      await new Promise((resume) => setTimeout(resume, 100))
    }
    signalGroup("SIGKILL")
  }
  let stopping: Promise<void> | undefined
  const stop = (): void => void (stopping ??= endGroup())
  const timer = setTimeout(stop, limitMs)
  cancel.addEventListener("abort", stop)
  const [code] = await once(child, "exit")
  clearTimeout(timer)
  cancel.removeEventListener("abort", stop)
  await stopping
  return stopping !== undefined ? "stopped" : code === 0 ? "passed" : "failed"
}
