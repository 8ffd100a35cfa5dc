/** Which test files belong to which suite. CONTRIBUTING.md describes the suites. */
import { hash } from "node:crypto"
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join, posix, resolve, sep } from "node:path"

export const root = resolve(import.meta.dirname, "..")

/** @returns {ReadonlyArray<string>} */
export const testFiles = () =>
  readdirSync(join(root, "test"), { recursive: true, encoding: "utf8" })
    .map((path) => `test/${path.split(sep).join("/")}`)
    .filter((path) => /\.test\.tsx?$/.test(path))
    .sort()

/** The name of the group that `slow` and `rarely` put their cases in. */
export const slowGroup = "(slow)"

/** @param {string} path */
export const suiteOf = (path) => /\.(ci|journey|long|soak)\.test\./.exec(path)?.[1] ?? "quick"

/** @param {string} path */
const read = (path) => readFileSync(join(root, path), "utf8")

/**
 * Whether a test file, or a module outside src/ that it imports directly or indirectly, matches the pattern.
 * @param {string} path @param {RegExp} pattern
 */
const reaches = (path, pattern) => {
  const modules = new Set([path])
  for (const module of modules) {
    const text = read(module)
    if (pattern.test(text)) return true
    for (const [, target = ""] of text.matchAll(/^(?:import (?!type ).*|\}) from "(\..*\.tsx?)"$/gm)) {
      const imported = posix.join(module, "..", target)
      // Some tests contain the source text of a project, with its own imports.
      if (!imported.startsWith("src/") && existsSync(join(root, imported))) modules.add(imported)
    }
  }
  return false
}

/** Whether a file starts processes or browsers, which other tests beside it could starve. @param {string} path */
export const startsProcesses = (path) => reaches(path, /"(?:node:child_process|playwright-core|puppeteer-core)"/)

export const longFiles = () => testFiles().filter((path) => suiteOf(path) === "long")

/** The files of other suites that have slow cases. */
export const filesWithSlowCases = () =>
  testFiles().filter((path) =>
    !["long", "soak"].includes(suiteOf(path)) && /^import .* from ".*(?:setup\/slow|\/inModes)\.ts"$/m.test(read(path))
  )

/** The compatibility checks that have slow cases. */
export const compatFiles = () =>
  readdirSync(join(root, "test/compat")).filter((name) => name.endsWith(".compat.ts")).sort()
    .map((name) => `test/compat/${name}`)
    .filter((path) => reaches(path, /\b(?:inItsSuite|firstRowInCi)\(/))

export const tenths = 10

/**
 * The tenth of the long suite, from 1, that has this file or mutant. It depends only on the name, so a new file moves no other.
 * @param {string} name
 */
export const tenthOf = (name) => hash("sha256", name, "buffer").readUInt32BE() % tenths + 1

/** `*.soak.test.ts`, and the files that take a seed or a number of repetitions. */
export const soakFiles = () =>
  testFiles().filter((path) =>
    suiteOf(path) === "soak" || read(path).includes("setup/chance") || reaches(path, /setup\/soak/)
  )
