/**
 * The modules inside a server's built file (`tools/vite/BuiltServer.ts`). Each has a path beside that file, at which nothing is
 * written, so the disk may be read-only. `program/resolve.js` lets Node import them.
 */
import { readFileSync } from "node:fs"
import { pathToFileURL } from "node:url"
import * as BuiltServer from "../../tools/vite/BuiltServer.ts"

/** Their text by URL. Like Node's own modules, they belong to the process. */
export const modules = new Map<string, string>()

const serverSuffix = ".server.js"
let serverPath: string | null = null

/** The path of the rules in `file`, or null if it is no built file. */
export const open = (file: string): string | null => {
  const built = BuiltServer.parse(readFileSync(file, "utf8"))
  if (built === null) return null
  const rules = `${file}.rules.js`
  modules.set(pathToFileURL(rules).href, built.rules)
  serverPath = built.server === null ? null : file + serverSuffix
  if (built.server !== null) modules.set(pathToFileURL(file + serverSuffix).href, built.server)
  return rules
}

/** The path of the server file that came with the game, or null. */
export const serverFile = (): string | null => serverPath

/** Undefined for any other path. */
export const textAt = (path: string): string | undefined => modules.get(pathToFileURL(path).href)
