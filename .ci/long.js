#!/usr/bin/env node
/**
 * `npm run test:long`. Runs the in-memory files on all cores, and then the files that start processes, one at a time.
 * `--part memory` or `--part processes` runs one of the two. Other arguments, such as file names, go to Vitest.
 */
import { spawnSync } from "node:child_process"
import { availableParallelism } from "node:os"
import { join } from "node:path"
import { longFiles, root, startsProcesses } from "./suites.js"

/** Returns whether the tests passed. @param {ReadonlyArray<string>} args @param {string} name */
const vitest = (args, name) => {
  const { status } = spawnSync(
    process.execPath,
    [join(root, "node_modules/vitest/vitest.mjs"), "run", "--config", "vitest.long.config.ts", ...args],
    { cwd: root, stdio: "inherit", env: { ...process.env, COUNTS: `test-results/counts.${name}` } }
  )
  if (status !== 0) process.exitCode = 1
  return status === 0
}

const files = longFiles()
const parts = Object.entries({
  memory: [`--poolOptions.forks.maxForks=${availableParallelism()}`, ...files.filter((file) => !startsProcesses(file))],
  processes: files.filter(startsProcesses)
})

const args = process.argv.slice(2)
const chosen = parts.filter(([name]) => args.length === 0 || args.join(" ") === `--part ${name}`)
if (chosen.length > 0) {
  const results = chosen.map(([name, given]) => `${name}: ${vitest(given, name) ? "passed" : "FAILED"}`)
  console.log(results.join("\n"))
} else if (args.includes("--part")) {
  console.error("--part takes memory or processes, and no other arguments.")
  process.exitCode = 2
} else {
  vitest(args, "long")
}
