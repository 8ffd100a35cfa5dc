/** Starts child processes in the same way from a clone, from the npm package and from the single executable. */
import { existsSync } from "node:fs"
import { fileURLToPath } from "node:url"

/** Versions of Node without `getBuiltinModule` are never used for the single executable. */
export const isExecutable = process.getBuiltinModule?.("node:sea")?.isSea() ?? false

/**
 * The arguments that make `process.execPath` behave like `node ARGS`, where ARGS are V8 flags followed by a script and
 * its arguments, or by `-e` and source text. The single executable has neither Node's command line nor source maps
 * (scripts/release/launcher.cjs).
 */
export const argsOf = (...args: ReadonlyArray<string>): ReadonlyArray<string> =>
  isExecutable ? ["--as-node", ...args.filter((arg) => arg !== "--enable-source-maps")] : args

/** The path of a file in the program's package, whether this code runs from the package, a build or the sources. */
export const ownFile = (name: string): string => {
  const [inPackage, inClone] = ["../../", "../../program/"].map((path) =>
    fileURLToPath(new URL(path + name, import.meta.url))
  )
  return existsSync(inPackage!) ? inPackage! : inClone!
}
