/**
 * Vite serves every file of a project, with `--host` to the whole network. This keeps back what hostless's commands read
 * and write there. Users choose most of those names, also while Vite is running, so `server.fs.deny` cannot list them.
 */
import { existsSync, realpathSync } from "node:fs"
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path"
import { type Connect, normalizePath, type ResolvedConfig } from "vite"
import * as PrivateFiles from "../../layers/http/assets/PrivateFiles.ts"
import { refuse } from "../../layers/http/LimitedServer.ts"

const secretVariables = ["GAME_BACKEND_TOKEN_FILE", "GAME_OPERATOR_TOKEN_FILE", "GAME_JOIN_FILE"]
const storeNames =
  /(?:\/raft|-[\da-f]{8})\.sqlite[^/]*$|\/raft\.mark$|\/(?:journal|sleeping)\/[^/]+\/[^/]+\.(?:log|room|kept|index)$/i
/** For a data directory that is the project itself. */
const storeFolders = /^(?:journal|sleeping|raft|election)\//

/** A node's own JSON files have their format's version in the field `hostless`. */
const isNodeFile = (path: string, start = PrivateFiles.startOf(path)): boolean =>
  /\.json(?:\.\w+)*$/.test(path) && /"hostless"\s*:\s*\d/.test(start?.toString() ?? "")

const isDataDirectory = (path: string): boolean =>
  ["identity.json", "runner.json"].some((name) => isNodeFile(join(path, name)))

const isWithin = (path: string, directory: string): boolean => {
  const inner = relative(directory, path)
  return !isAbsolute(inner) && inner.split(sep)[0] !== ".."
}

const isData = (path: string, root: string): boolean => {
  for (let folder = dirname(path); folder !== dirname(folder); folder = dirname(folder)) {
    if (!isDataDirectory(folder)) continue
    if (!isWithin(root, folder) || storeFolders.test(normalizePath(relative(folder, path)))) return true
  }
  return storeNames.test(normalizePath(path))
}

const isToken = (path: string, { publicDir }: ResolvedConfig): boolean =>
  (PrivateFiles.tokenNames.test(basename(path)) && !(publicDir !== "" && isWithin(path, publicDir))) ||
  secretVariables.some((name) => {
    const file = process.env[name]
    return file !== undefined && existsSync(file) && realpathSync.native(file) === path
  })

/** Why a file is not served, or null if it may be. */
const refusalOf = (config: ResolvedConfig, given: string): string | null => {
  const start = PrivateFiles.startOf(given)
  if (start === null) return null
  const path = realpathSync.native(given)
  if (normalizePath(path).includes("/node_modules/") && !path.includes(".hostless")) return null
  const what = PrivateFiles.isSecret(path, start)
    ? "holds a secret, or a room with its hidden information"
    : isNodeFile(path, start) || isData(path, config.root)
    ? "is in a node's data directory"
    : isToken(path, config)
    ? "seems to hold a token"
    : null
  return what && `hostless does not let Vite serve ${basename(path)}, because it ${what}.`
}

/** Vite reads a URL as a path from the root, from the public directory, or after `/@fs/` from the disk's root. */
const filesAt = ({ base, publicDir, root }: ResolvedConfig, url: string): ReadonlyArray<string> => {
  const written = url.replace(/[?#].*/s, "")
  const spellings = [written, new URL(written.replace(/^\/+/, "/"), "http://localhost").pathname]
    .flatMap((path) => [decodeURI(path), decodeURIComponent(path)])
    .flatMap((path) => path.startsWith(base) ? [path, path.slice(base.length - 1)] : [path])
  return [...new Set(spellings)].flatMap((path) =>
    path.startsWith("/@fs/")
      ? [resolve(path.slice("/@fs".length).replace(/^\/+(?=[a-z]:)/i, ""))]
      : [root, ...publicDir === "" ? [] : [publicDir]].map((directory) => resolve(join(directory, path)))
  )
}

/** Guards the files that Vite sends as they are. */
export const middleware = (config: ResolvedConfig): Connect.NextHandleFunction => (request, response, next) => {
  let files: ReadonlyArray<string>
  try {
    files = filesAt(config, request.url ?? "/")
  } catch {
    return refuse(response, 400, "The URL is malformed.")
  }
  const [refusal] = files.flatMap((file) => refusalOf(config, file) ?? [])
  if (refusal === undefined) next()
  else refuse(response, 403, refusal)
}

/** Guards the files that Vite turns into modules, such as with `?raw`. Throws, or leaves the module to other plugins. */
export const checkModule = (config: ResolvedConfig, id: string): null => {
  const refusal = refusalOf(config, id.replace(/[?#].*/s, ""))
  if (refusal !== null) throw new Error(refusal)
  return null
}
