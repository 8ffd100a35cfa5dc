/** How the program starts other processes of its own, in a clone, in its package and as a single executable. */
import { existsSync } from "node:fs"
import { fileURLToPath } from "node:url"

/** Nodes that are too old to say are none. */
const isExecutable = process.getBuiltinModule?.("node:sea")?.isSea() ?? false

/**
 * What `process.execPath` is to be given so that it does as Node does with these: flags of V8, then a script's file and its arguments,
 * or `-e` and its text. The executable has neither Node's command line nor source maps (bin/release/launcher.cjs).
 */
export const argsOf = (...args: ReadonlyArray<string>): ReadonlyArray<string> =>
  isExecutable ? ["--as-node", ...args.filter((arg) => arg !== "--enable-source-maps")] : args

/** A file of the program's package, seen from where the program and the studies are built to, or from here. */
export const ownFile = (name: string): string => {
  const [inPackage, inClone] = ["../../", "../../program/"].map((path) =>
    fileURLToPath(new URL(path + name, import.meta.url))
  )
  return existsSync(inPackage!) ? inPackage! : inClone!
}
