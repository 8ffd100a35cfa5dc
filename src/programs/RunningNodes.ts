/**
 * The nodes that this user runs on this machine: each keeps a file with its page's address and key, for the user's own commands and
 * nodes that look for it, and nobody else.
 */
import { Effect, type Scope } from "effect"
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { NearbyPages } from "../services/NearbyPages.ts"
import { stateDirectory } from "./StateDirectory.ts"

const directory = Effect.map(stateDirectory, (state) => join(state, "nodes"))

/** A line each. */
interface Running {
  /** With the key of who started it. */
  readonly page: string
  readonly peerId: string
  /** With the key to play with; empty for a runner. */
  readonly playersPage: string
}

/** Told until the scope ends. Where nothing can be written, nobody finds it without being told its address. */
export const tell = ({ page, peerId, playersPage }: Running): Effect.Effect<void, never, Scope.Scope> =>
  Effect.gen(function*() {
    const nodes = yield* directory
    const file = join(nodes, String(process.pid))
    yield* Effect.acquireRelease(
      Effect.ignore(Effect.try(() => {
        mkdirSync(nodes, { recursive: true, mode: 0o700 })
        writeFileSync(file, [page, peerId, playersPage].join("\n"), { mode: 0o600 })
      })),
      () => Effect.sync(() => rmSync(file, { force: true }))
    )
  })

const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0)
    return true
  } catch {
    return false
  }
}

/** The newest first. Files of those who were killed are removed. */
const running: Effect.Effect<ReadonlyArray<Running>> = Effect.map(directory, (nodes) => {
  const found: Array<{ readonly text: string; readonly atMs: number }> = []
  try {
    for (const name of readdirSync(nodes)) {
      const file = join(nodes, name)
      if (isAlive(Number(name))) found.push({ text: readFileSync(file, "utf8"), atMs: statSync(file).mtimeMs })
      else rmSync(file, { force: true })
    }
  } catch { /* None has ever run here, or one ends just now. */ }
  return found.sort((a, b) => b.atMs - a.atMs).map(({ text }) => {
    const [page = "", peerId = "", playersPage = ""] = text.split("\n")
    return { page, peerId, playersPage }
  })
})

/** Their pages' addresses, the newest first. */
export const all: Effect.Effect<ReadonlyArray<string>> = Effect.map(running, (nodes) => nodes.map(({ page }) => page))

/** Has a node know of the others (`NearbyPages`). */
export const known = Effect.provideService(
  NearbyPages,
  Effect.map(
    running,
    (nodes) => new Map(nodes.flatMap(({ peerId, playersPage }) => playersPage === "" ? [] : [[peerId, playersPage]]))
  )
)
