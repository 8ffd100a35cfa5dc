/**
 * Reads the duration that a test file states for two idle cores, in a line such as `// @duration 45 s`. A regular file
 * that does more in the long tests states that duration as `// @longDuration 90 s`.
 */
import { readFileSync } from "node:fs"
import { resolve } from "node:path"

/** @param {string} path @param {string} tag */
const stated = (path, tag) => {
  const match = new RegExp(`^// @${tag} (\\d+) s$`, "m").exec(readFileSync(path, "utf8"))
  return match === null ? undefined : Number(match[1])
}

/** A file's duration in the long tests. Most regular files are quick there too. @param {string} root @param {string} file */
export const longSecondsOf = (root, file) =>
  file.includes(".long.")
    ? stated(resolve(root, file), "duration") ?? 60
    : stated(resolve(root, file), "longDuration") ?? 20
