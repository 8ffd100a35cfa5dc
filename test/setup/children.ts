/** Builds the threads and processes that tests start, since those can load only JavaScript. */
import { existsSync, mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { setTimeout } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import { build } from "rolldown"
import { beforeAll, inject } from "vitest"

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url))

const sources = {
  /** The thread of a SQLite file. */
  sqliteThread: "../../src/layers/sqlite/sqliteThreadMain.ts",
  /** That thread on a disk that fails. */
  sqliteFaultyThread: "../layers/server/storage/embedded/faultyThread.ts",
  /** A process that writes to a storage. */
  storageChild: "../layers/consensus/raft/storageChild.ts",
  identityChild: "../layers/network/identity/identityChild.ts",
  udpLinkChild: "../layers/network/links/udpLinkChild.ts"
}

export type Child = keyof typeof sources

/** Built once, before the first file that needs them. */
export const children = (): (name: Child) => string => {
  const directory = join(inject("scratch"), "children")
  const done = join(directory, "done")
  beforeAll(async () => {
    if (mkdirSync(directory, { recursive: true }) === undefined) {
      // Another file is building them, or already has.
      while (!existsSync(done)) await setTimeout(50)
      return
    }
    await build({
      input: Object.fromEntries(Object.entries(sources).map(([name, path]) => [name, here(path)])),
      platform: "node",
      tsconfig: false,
      logLevel: "silent",
      output: { dir: directory, entryFileNames: "[name].mjs", chunkFileNames: "[name]-[hash].mjs" }
    })
    writeFileSync(done, "")
  })
  return (name) => join(directory, `${name}.mjs`)
}
