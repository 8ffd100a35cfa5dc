/** Some packages are made for bundlers, and have directories such as `boardgame.io/core` as their entry points. Node refuses those. */
import { existsSync, readFileSync, realpathSync, statSync } from "node:fs"
import { createRequire } from "node:module"
import { join, relative, sep } from "node:path"

/** Returns a function that turns an import of such a directory into one of its file, and leaves other imports as they are. */
export const loadableFrom = (importer: string): (specifier: string) => string => {
  const require = createRequire(importer)
  return (specifier) => {
    const [, name, subpath] = /^(@[^/]+\/[^/]+|\w[^/:]*)\/(.+)$/.exec(specifier) ?? []
    if (name === undefined || subpath === undefined) return specifier
    const root = require.resolve.paths(name)?.map((modules) => join(modules, name))
      .find((directory) => existsSync(join(directory, "package.json")))
    if (root === undefined || !statSync(join(root, subpath), { throwIfNoEntry: false })?.isDirectory()) return specifier
    if ("exports" in JSON.parse(readFileSync(join(root, "package.json"), "utf8"))) return specifier
    return [name, ...relative(realpathSync(root), require.resolve(specifier)).split(sep)].join("/")
  }
}
