/**
 * Lists the files of the long test run: `*.long.test.ts`, plus the regular tests that run more iterations there
 * (test/setup/often.ts) or use a random seed (test/setup/chance.ts).
 */
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"

const real = /^test\/(?:process|broker|lan|maelstrom|browser)\//
const more = /setup\/(?:chance|often)|simulation\/halves/

/** @param {string} root */
const testsOf = (root) =>
  readdirSync(join(root, "test"), { recursive: true, encoding: "utf8" })
    .map((path) => `test/${path}`)
    .filter((path) => /\.test\.tsx?$/.test(path))

/** @param {string} root @param {string} path */
const goesThroughMore = (root, path) => !path.includes(".long.") && more.test(readFileSync(join(root, path), "utf8"))

/**
 * The files that run one at a time, each in its own process.
 * @param {string} root
 * @returns {ReadonlyArray<string>}
 */
export const longFiles = (root) =>
  testsOf(root).filter((path) => path.includes(".long.") || (real.test(path) && goesThroughMore(root, path)))

/**
 * The files that run in threads.
 * @param {string} root
 * @returns {ReadonlyArray<string>}
 */
export const oftener = (root) => testsOf(root).filter((path) => !real.test(path) && goesThroughMore(root, path))
