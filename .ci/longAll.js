#!/usr/bin/env node
/**
 * `npm run test:long`. Without arguments it makes a full pass, and skips the files that have passed on the same code;
 * `--restart` forgets those. Other arguments go to Vitest.
 */
import { execFileSync } from "node:child_process"
import { createHash } from "node:crypto"
import { existsSync, readFileSync, rmSync } from "node:fs"
import { join } from "node:path"
import { resume, tableOf } from "./longPass.js"
import { root, vitest } from "./longRun.js"
import { longFiles } from "./suites.js"

const progress = join(root, ".cache", "long", "progress.json")
const counts = join(root, ".cache", "long", "counts")

/** @param {ReadonlyArray<string>} args */
const git = (...args) => execFileSync("git", args, { cwd: root, encoding: "utf8", maxBuffer: Infinity })

/** Identifies the working copy: its commit, its changes and its untracked files. */
const codeOf = () => {
  const hash = createHash("sha256").update(git("rev-parse", "HEAD")).update(git("diff", "--binary", "HEAD"))
  for (const path of git("ls-files", "-z", "--others", "--exclude-standard").split("\0").slice(0, -1)) {
    hash.update(path).update(readFileSync(join(root, path)))
  }
  return hash.digest("hex")
}

/** @param {string} test @returns {import("./longPass.js").Result | null} */
const run = (test) => {
  rmSync(counts, { force: true })
  const beganMs = performance.now()
  const code = vitest([test], { COUNTS: counts })
  // Vitest handles SIGINT and SIGTERM itself, and then exits with 128 plus the signal's number.
  if (code === null || code === 130 || code === 143) return null
  const text = existsSync(counts) ? readFileSync(counts, "utf8") : ""
  const [passed = 0, failed = 0, skipped = 0] = (text.match(/\d+/g) ?? []).map(Number)
  return { isOk: code === 0, passed, failed, skipped, seconds: Math.round((performance.now() - beganMs) / 1_000) }
}

const args = process.argv.slice(2)
if (args.some((arg) => arg !== "--restart")) {
  process.exitCode = vitest(args) ?? 1
} else {
  if (args.length > 0) rmSync(progress, { force: true })
  // Ctrl-C ends the running file, and this process stays to print the table.
  process.on("SIGINT", () => {})
  const tests = longFiles()
  const results = resume({ tests, code: codeOf(), file: progress, run })
  console.log(`\n${tableOf(tests, results)}`)
  if (!tests.every((test) => results[test]?.isOk)) {
    console.log("\nRun \"npm run test:long\" again to continue with the files that have not passed.")
    process.exitCode = 1
  }
}
