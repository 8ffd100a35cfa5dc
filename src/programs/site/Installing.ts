/** Puts a finished site in place of an earlier one. Builds take turns, so that the folder never mixes two of them. */
import * as Fs from "node:fs"
import { join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import * as NodeFolder from "./NodeFolder.ts"

const lockName = ".hostless-building"
const retryMs = 50

const tryLock = (lock: string): boolean => {
  try {
    Fs.mkdirSync(lock)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false
    throw error
  }
}

export const install = async (site: string, out: string, patienceMs = 10_000): Promise<void> => {
  const lock = join(out, lockName)
  Fs.mkdirSync(out, { recursive: true })
  for (let waitedMs = 0; !tryLock(lock); waitedMs += retryMs) {
    if (waitedMs >= patienceMs) throw new Error(`Another build is writing to ${out}. If none is, delete ${lock}.`)
    await sleep(retryMs)
  }
  try {
    const names = Fs.readdirSync(site)
    for (const name of [...names, ...Fs.readdirSync(out).filter(NodeFolder.isNodeFolder)]) {
      Fs.rmSync(join(out, name), { recursive: true, force: true })
    }
    for (const name of names) Fs.cpSync(join(site, name), join(out, name), { recursive: true })
  } finally {
    Fs.rmdirSync(lock)
  }
}

/** Whether a build is replacing the folder's contents, or was killed while it did. */
export const isBusy = (out: string): boolean => Fs.existsSync(join(out, lockName))
