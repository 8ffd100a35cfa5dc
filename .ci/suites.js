/** Which test files belong to which suite. CONTRIBUTING.md describes the suites. */
import { readdirSync, readFileSync } from "node:fs"
import { join, resolve, sep } from "node:path"

export const root = resolve(import.meta.dirname, "..")

/** @returns {ReadonlyArray<string>} */
const testFiles = () =>
  readdirSync(join(root, "test"), { recursive: true, encoding: "utf8" })
    .map((path) => `test/${path.split(sep).join("/")}`)
    .filter((path) => /\.test\.tsx?$/.test(path) && !path.startsWith("test/compat/releases/"))
    .sort()

/** @param {string} path */
const suiteOf = (path) => /\.(journey|long|soak)\.test\./.exec(path)?.[1] ?? "quick"

/** @param {string} path @param {RegExp} pattern */
const mentions = (path, pattern) => pattern.test(readFileSync(join(root, path), "utf8"))

/** `*.long.test.ts`, and the quick files that have further cases. */
export const longFiles = () =>
  testFiles().filter((path) =>
    suiteOf(path) === "long" || (suiteOf(path) === "quick" && mentions(path, /setup\/often/))
  )

/** `*.soak.test.ts`, and the files that take a seed or a number of repetitions. */
export const soakFiles = () =>
  testFiles().filter((path) => suiteOf(path) === "soak" || mentions(path, /setup\/(chance|soak)/))
