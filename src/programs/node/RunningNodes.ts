/**
 * The nodes that this user runs on this machine. Each writes its page's address and key to a file that only this user's
 * commands and nodes can read.
 */
import { Effect, type Scope } from "effect"
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { stateDirectory } from "../../layers/node/StateDirectory.ts"
import { NearbyPages } from "../../services/http/NearbyPages.ts"

const directory = Effect.map(stateDirectory, (state) => join(state, "nodes"))

/** Stored as one line per field. */
interface Running {
  /** Includes the operator's key. */
  readonly page: string
  readonly peerId: string
  /** Includes the players' key. Empty for a runner. */
  readonly playersPage: string
}

/** Registers a node until the scope closes. If the file cannot be written, commands need `--url` to find the node. */
export const register = ({ page, peerId, playersPage }: Running): Effect.Effect<void, never, Scope.Scope> =>
  Effect.gen(function*() {
    const nodes = yield* directory
    const file = join(nodes, String(process.pid))
    yield* Effect.acquireRelease(
      Effect.ignore(Effect.try(() => {
        mkdirSync(nodes, { recursive: true, mode: 0o700 })
        writeFileSync(file, [page, peerId, playersPage].join("\n"), { mode: 0o600 })
      })),
      () => Effect.ignore(Effect.try(() => rmSync(file, { force: true })))
    )
  })

const fileBytesMax = 4_096

const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0)
    return true
  } catch {
    return false
  }
}

/** Newest first. Removes the files of processes that no longer exist. */
const running: Effect.Effect<ReadonlyArray<Running>> = Effect.map(directory, (nodes) => {
  const found: Array<{ readonly text: string; readonly atMs: number }> = []
  try {
    for (const name of readdirSync(nodes).filter((name) => /^\d+$/.test(name))) {
      const file = join(nodes, name)
      const { mtimeMs, size } = statSync(file)
      if (isAlive(Number(name)) && size <= fileBytesMax) found.push({ text: readFileSync(file, "utf8"), atMs: mtimeMs })
      else rmSync(file, { force: true })
    }
  } catch { /* No node has run here yet, or one is just exiting. */ }
  return found.sort((a, b) => b.atMs - a.atMs).map(({ text }) => {
    const [page = "", peerId = "", playersPage = ""] = text.split("\n")
    return { page, peerId, playersPage }
  })
})

/** The addresses of the nodes' pages, newest first. */
export const all: Effect.Effect<ReadonlyArray<string>> = Effect.map(running, (nodes) => nodes.map(({ page }) => page))

/** Provides `NearbyPages`, so that a node knows the others. */
export const known = Effect.provideService(
  NearbyPages,
  Effect.map(
    running,
    (nodes) => new Map(nodes.flatMap(({ peerId, playersPage }) => playersPage === "" ? [] : [[peerId, playersPage]]))
  )
)
