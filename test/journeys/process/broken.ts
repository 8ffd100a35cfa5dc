/** Disks and processes that fail on demand. */
import { execFileSync, spawnSync } from "node:child_process"
import { rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import { temporaryDirectory } from "./nodes.ts"

/** Environment variables that preload this code into a process. */
export const preloaded = (script: string): Record<string, string> => {
  const file = join(temporaryDirectory(), "first.mjs")
  writeFileSync(file, script)
  return { NODE_OPTIONS: `--import ${file}` }
}

/** Whether this account may mount disks. */
export const mayMount = spawnSync("unshare", ["-m", "true"]).status === 0

/** A dedicated disk, by default of minimal size. */
export const smallDisk = (size = "128k"): string => {
  const at = temporaryDirectory()
  const { status, stderr } = spawnSync("mount", ["-t", "tmpfs", "-o", `size=${size}`, "tmpfs", at], {
    encoding: "utf8"
  })
  if (status !== 0) throw new Error(stderr)
  onTestFinished(() => void spawnSync("umount", ["--lazy", at]))
  return at
}

/** After SIGUSR2, Node's writes no longer reach the disk. */
const failing = `
import { createRequire, syncBuiltinESMExports } from "node:module"
const fs = createRequire(import.meta.url)("node:fs/promises")
const { open } = fs
let isBroken = false
process.on("SIGUSR2", () => { isBroken = true })
fs.open = async (...options) => {
  const file = await open(...options)
  if (isBroken) file.writeFile = async () => { throw Object.assign(new Error("EIO: i/o error, write"), { code: "EIO" }) }
  return file
}
syncBuiltinESMExports()`

export interface Disk {
  /** A data directory for a node. */
  readonly directory: string
  readonly env: Record<string, string>
  /** Makes all further writes fail, including those of a running node. */
  readonly breaks: (node: { readonly signal: (name: NodeJS.Signals) => void }) => void
  readonly isMended: () => void
}

/** Keyed by the error code that the node gets. */
export const disks: Readonly<Record<"ENOSPC" | "EROFS" | "EIO" | "ENOENT", () => Disk>> = {
  ENOSPC: () => {
    const at = smallDisk()
    const more = join(at, "more")
    return {
      directory: join(at, "node"),
      env: {},
      breaks: () => void spawnSync("dd", ["if=/dev/zero", `of=${more}`, "bs=1k", "count=1024"]),
      isMended: () => rmSync(more)
    }
  },
  EROFS: () => {
    const at = smallDisk()
    return {
      directory: join(at, "node"),
      env: {},
      // Mounted over itself, because a disk with an open journal cannot be remounted.
      breaks: () => void execFileSync("mount", ["--bind", "-o", "ro", at, at]),
      isMended: () => void execFileSync("umount", [at])
    }
  },
  EIO: () => ({
    directory: join(temporaryDirectory(), "node"),
    env: preloaded(failing),
    breaks: (node) => node.signal("SIGUSR2"),
    isMended: () => {}
  }),
  ENOENT: () => {
    const at = temporaryDirectory()
    const away = `${at}-away`
    return {
      directory: join(at, "node"),
      env: {},
      breaks: () => void spawnSync("mv", [at, away]),
      isMended: () => void spawnSync("mv", [away, at])
    }
  }
}
