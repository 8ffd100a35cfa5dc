/** Other programs that open a SQLite file. */
import { execFileSync, spawn } from "node:child_process"
import { once } from "node:events"
import type { DatabaseSyncOptions } from "node:sqlite"
import { onTestFinished } from "vitest"

const query = `
  const db = new (require("node:sqlite").DatabaseSync)(process.argv[1], JSON.parse(process.argv[2]))
  try {
    process.stdout.write(db.prepare("pragma integrity_check").get().integrity_check)
  } catch (error) {
    process.stdout.write(error.message)
  }`

/** Reads the whole file in another process. Returns "ok", or SQLite's complaint. */
export const queryFromOutside = (file: string, options: DatabaseSyncOptions = {}): string =>
  execFileSync(process.execPath, ["-e", `${query}; db.close()`, file, JSON.stringify(options)], { encoding: "utf8" })

/** Starts a process that reads the file and leaves it open. Returns the function that ends it. */
export const viewFromOutside = async (file: string): Promise<() => Promise<void>> => {
  const program = `${query}; process.stdin.resume().on("end", () => db.close())`
  const viewer = spawn(process.execPath, ["-e", program, file, "{}"], { stdio: ["pipe", "pipe", "inherit"] })
  onTestFinished(() => void viewer.kill())
  await once(viewer.stdout, "data")
  return async () => {
    viewer.stdin.end()
    await once(viewer, "exit")
  }
}
