/** Chooses the long tests that CI runs for a commit: first those that cover its changes, then others at random. */
import { createHash } from "node:crypto"
import { posix } from "node:path"

/** The time for a commit's long tests. No file may take longer, or it could never be chosen. */
export const budgetSeconds = 120

/** @typedef {(path: string) => string} Read returns "" for a missing file */

/**
 * The files that a test imports, directly or through other files in test/. Imports within src are not followed, because
 * they lead from any test to most of it.
 * @param {string} test @param {Read} read
 */
const importsOf = (test, read) => {
  const found = new Set([test])
  for (const file of found) {
    if (!file.startsWith("test/")) continue
    for (const [, path] of read(file).matchAll(/from "(\.[^"]+)"/g)) found.add(posix.join(posix.dirname(file), path))
  }
  return found
}

/** Words that say nothing about a file's subject. */
const common = new Set(["src", "test", "long", "ts", "tsx", "js", "index", "core", "layers", "process", "programs"])

/** @param {string} path */
const wordsOf = (path) =>
  path.split(/[^A-Za-z]+|(?=[A-Z])/).map((word) => word.toLowerCase().replace(/(?<=...)s$/, ""))
    .filter((word) => word !== "" && !common.has(word) && !common.has(`${word}s`))

/**
 * How closely a test is tied to the changed files. Tests of real processes import little, so a shared word in the
 * paths counts too, as between `src/layers/meet/Relay.ts` and `test/process/meetLimits.long.test.ts`.
 * @param {string} test @param {ReadonlyArray<string>} changed @param {Read} read
 * @returns {0 | 1 | 2 | 3}
 */
const closeness = (test, changed, read) => {
  if (changed.includes(test)) return 3
  const imports = importsOf(test, read)
  if (changed.some((path) => imports.has(path))) return 2
  const words = new Set(wordsOf(test))
  return changed.some((path) => !path.endsWith(".md") && wordsOf(path).some((word) => words.has(word))) ? 1 : 0
}

/** A random value that depends only on its arguments. @param {string} commit @param {string} name */
export const drawFor = (commit, name) => createHash("sha256").update(`${commit} ${name}`).digest().readUInt32BE()

/**
 * @param {{ commit: string, changed: ReadonlyArray<string>, seconds: ReadonlyMap<string, number>, read: Read }} given
 * @returns {ReadonlyArray<string>}
 */
export const select = ({ changed, commit, read, seconds }) => {
  const ranked = Array.from(seconds, ([name, cost]) => ({
    name,
    cost,
    closeness: closeness(name, changed, read),
    draw: drawFor(commit, name)
  })).sort((a, b) => b.closeness - a.closeness || a.draw - b.draw)
  const chosen = []
  let left = budgetSeconds
  for (const { cost, name } of ranked) {
    if (cost > left) continue
    left -= cost
    chosen.push(name)
  }
  return chosen
}
