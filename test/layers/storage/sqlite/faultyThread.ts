/** The embedded storage's thread on a disk that the test controls, through files beside the storage's directory. */
import fs from "node:fs"
import { syncBuiltinESMExports } from "node:module"
import { basename, dirname, join } from "node:path"
import { workerData } from "node:worker_threads"

const home = dirname(dirname(workerData.file))
const { fsyncSync, openSync, writeFileSync, writeSync } = fs
const paths = new Map<number, string>()
const setting = (name: string): string | null =>
  fs.existsSync(join(home, name)) ? fs.readFileSync(join(home, name), "utf8") : null

let writes = 0
/** While `full` exists, no write succeeds. `die` holds the number of the write at which the thread is killed. */
const guarded = (write: (...args: Array<never>) => unknown) => (...args: Array<never>): unknown => {
  if (setting("full") !== null) throw Object.assign(new Error("ENOSPC: no space left on device"), { code: "ENOSPC" })
  const dieAt = setting("die")
  if (dieAt !== null && ++writes >= Number(dieAt)) process.exit()
  return write(...args)
}

Object.assign(fs, {
  openSync: (...args: Parameters<typeof openSync>) => {
    const handle = openSync(...args)
    paths.set(handle, String(args[0]))
    return handle
  },
  writeSync: guarded(writeSync),
  writeFileSync: guarded(writeFileSync),
  // The directory `synced` holds what a power cut would leave.
  fsyncSync: (handle: number) => {
    fsyncSync(handle)
    const path = paths.get(handle)!
    if (setting("power") === null || !fs.fstatSync(handle).isFile()) return
    fs.mkdirSync(join(home, "synced"), { recursive: true })
    fs.copyFileSync(path, join(home, "synced", basename(path).replace(".new", "")))
  }
})
syncBuiltinESMExports()

await import("../../../../src/layers/storage/sqlite/sqliteThreadMain.ts")
