import { existsSync, readdirSync } from "node:fs"
import { join, relative, sep } from "node:path"

/**
 * All files below a directory, sorted, with `/` in their paths. Skips installed packages and build output.
 * @param {string} root
 * @param {string} below
 * @returns {Array<string>}
 */
export const filesBelow = (root, below) => {
  const directory = join(root, below)
  if (!existsSync(directory)) return []
  return readdirSync(directory, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).split(sep).join("/"))
    .filter((path) => !/(?:^|\/)(?:node_modules|dist|compat\/releases)\//.test(path))
    .sort()
}
