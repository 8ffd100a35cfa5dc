/**
 * The nodes that this user runs on this machine. Each writes its owner's link to a key file, which only this user's
 * commands and nodes can read.
 */
import { Effect, type Scope } from "effect"
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import * as Networks from "../../layers/network/sockets/Networks.ts"
import { stateDirectory } from "../../layers/node/directory/StateDirectory.ts"
import { NearbyPages } from "../../services/http/NearbyPages.ts"

const directory = Effect.map(stateDirectory, (state) => join(state, "nodes"))

/** Stored as one line per field, and one for each shared page. */
interface Running {
  /** Includes the owner's key. */
  readonly page: string
  readonly peerId: string
  /** Includes the players' key. Empty for a runner. */
  readonly playersPage: string
  readonly sharedPages?: ReadonlyArray<string>
}

/** Keeps a file that only this user can read until the scope closes. Returns its path, or null if it cannot be written. */
const keep = Effect.fnUntraced(function*(name: string, lines: ReadonlyArray<string>) {
  const nodes = yield* directory
  const file = join(nodes, name)
  const write = (): string => {
    mkdirSync(nodes, { recursive: true, mode: 0o700 })
    writeFileSync(file, `${lines.join("\n")}\n`, { mode: 0o600 })
    return file
  }
  return yield* Effect.acquireRelease(
    Effect.orElseSucceed(Effect.try(write), () => null),
    () => Effect.ignore(Effect.try(() => rmSync(file, { force: true })))
  )
})

/** Registers a node until the scope closes. If the file cannot be written, commands need `--url` and the operator token. */
export const register = (
  { page, peerId, playersPage, sharedPages = [] }: Running
): Effect.Effect<void, never, Scope.Scope> =>
  Effect.asVoid(keep(String(process.pid), [page, peerId, playersPage, ...sharedPages]))

/** The path of this node's key file, or null if it has none. */
export const ownFile: Effect.Effect<string | null> = Effect.map(directory, (nodes) => {
  const file = join(nodes, String(process.pid))
  return existsSync(file) ? file : null
})

/** Saves this node's invitation beside its key file, in the form that `--join-file` reads. */
export const saveInvitation = (invitation: string): Effect.Effect<string | null, never, Scope.Scope> =>
  keep(`${process.pid}.invitation`, [invitation])

/** Saves the address of this process's inspector, which holds a secret. */
export const saveInspector = (page: string): Effect.Effect<string | null, never, Scope.Scope> =>
  keep(`${process.pid}.inspector`, [page])

const fileBytesMax = 16_384

const isAlive = (pid: number): boolean => {
  try {
    process.kill(pid, 0)
    return true
  } catch {
    return false
  }
}

const parse = (text: string): Running => {
  const [page = "", peerId = "", playersPage = "", ...rest] = text.split("\n")
  return { page, peerId, playersPage, sharedPages: rest.filter((line) => URL.canParse(line)) }
}

/** Newest first. Removes the files of processes that no longer exist. */
const running: Effect.Effect<ReadonlyArray<Running>> = Effect.map(directory, (nodes) => {
  const found: Array<{ readonly text: string; readonly atMs: number }> = []
  try {
    for (const name of readdirSync(nodes).filter((name) => /^\d+(?:\.invitation|\.inspector)?$/.test(name))) {
      const file = join(nodes, name)
      const info = statSync(file, { throwIfNoEntry: false })
      if (info === undefined) continue
      if (!isAlive(parseInt(name)) || info.size > fileBytesMax) rmSync(file, { force: true })
      else if (!name.includes(".")) found.push({ text: readFileSync(file, "utf8"), atMs: info.mtimeMs })
    }
  } catch { /* No node has run here yet, or one is just exiting. */ }
  return found.sort((a, b) => b.atMs - a.atMs).map(({ text }) => parse(text)).filter(({ page }) => URL.canParse(page))
})

/** The owner's links of the nodes, newest first. */
export const all: Effect.Effect<ReadonlyArray<string>> = Effect.map(running, (nodes) => nodes.map(({ page }) => page))

/** The owner's link of the node that has this process id and this state directory, as $XDG_STATE_HOME names it. */
export const ownerLinkIn = (stateHome: string, pid: number): string =>
  parse(readFileSync(join(stateHome, "hostless", "nodes", String(pid)), "utf8")).page

/** The origins that lead to this very node. That of a proxy does not count, because it may lead to any server. */
const originsOf = ({ page, sharedPages = [] }: Running): ReadonlyArray<string> => {
  const { hostname, origin, port } = new URL(page)
  const own = new Set(Networks.addressesOf(Networks.everywhere).map(Networks.inUrl))
  const direct = sharedPages.map((one) => new URL(one)).filter((url) => url.port === port && own.has(url.hostname))
  return [origin, ...hostname === "127.0.0.1" ? [`http://localhost:${port}`] : [], ...direct.map((url) => url.origin)]
}

/** The owner's link of this user's node at `url`, or undefined if the user runs none there. */
export const ownerLinkAt = (url: URL): Effect.Effect<string | undefined> =>
  Effect.map(running, (nodes) => {
    const there = nodes.filter((node) => originsOf(node).includes(url.origin))
    // Containers that share a state directory can have the same origin.
    return (there.find(({ page, playersPage }) => [page, playersPage].includes(url.href)) ?? there[0])?.page
  })

/** Provides `NearbyPages`, so that a node knows the others. */
export const known = Effect.provideService(
  NearbyPages,
  Effect.map(
    running,
    (nodes) => new Map(nodes.flatMap(({ peerId, playersPage }) => playersPage === "" ? [] : [[peerId, playersPage]]))
  )
)
