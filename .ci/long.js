#!/usr/bin/env node
/**
 * `npm run test:long`. Runs the in-memory tests on all cores, and then the files that start processes, one at a time.
 * `--part memory` or `--part processes` runs one of the two. Other arguments, such as file names, go to Vitest.
 */
import { spawnSync } from "node:child_process"
import { availableParallelism } from "node:os"
import { join } from "node:path"
import { filesWithSlowCases, longFiles, root, slowGroup, startsProcesses } from "./suites.js"

/** Returns whether the tests passed. @param {ReadonlyArray<string>} args @param {string} name */
const vitest = (args, name) => {
  const { status } = spawnSync(
    process.execPath,
    [join(root, "node_modules/vitest/vitest.mjs"), "run", "--mode", "long", ...args],
    { cwd: root, stdio: "inherit", env: { ...process.env, COUNTS: `test-results/counts.${name}` } }
  )
  if (status !== 0) process.exitCode = 1
  return status === 0
}

const parts = [
  {
    name: "memory",
    // Without isolation, a worker loads the source once instead of once for each file.
    options: [`--maxWorkers=${availableParallelism()}`, "--no-isolate"],
    includes: (/** @type {string} */ file) => !startsProcesses(file)
  },
  { name: "processes", options: [], includes: startsProcesses }
]

/** Returns a line for the summary. @param {typeof parts[number]} part */
const run = ({ includes, name, options }) => {
  const onlySlowCases = ["--testNamePattern", slowGroup.replace(/[()]/g, "\\$&")]
  const results = [
    vitest([...options, ...longFiles().filter(includes)], name),
    vitest([...options, ...onlySlowCases, ...filesWithSlowCases().filter(includes)], `${name}-slow`)
  ]
  return `${name}: ${results.every(Boolean) ? "passed" : "FAILED"}`
}

const args = process.argv.slice(2)
const chosen = parts.filter(({ name }) => args.length === 0 || args.join(" ") === `--part ${name}`)
if (chosen.length > 0) {
  console.log(chosen.map(run).join("\n"))
} else if (args.includes("--part")) {
  console.error("--part takes memory or processes, and no other arguments.")
  process.exitCode = 2
} else {
  vitest(args, "long")
}
