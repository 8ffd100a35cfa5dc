#!/usr/bin/env node
/** `npm run test:long`. CONTRIBUTING.md describes the suite. */
import { spawnSync } from "node:child_process"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { recordSeconds } from "./seconds.js"
import {
  compatFiles,
  filesWithSlowCases,
  longFiles,
  root,
  slowGroup,
  startsProcesses,
  tenthOf,
  tenths
} from "./suites.js"

const usage = `Usage: npm run test:long -- [--tenth N|next] [--part memory|processes|compat|mutants] [--list]
       npm run test:long -- FILE... [Vitest's options]

  --tenth  runs one tenth of the files and mutants. "next" follows the one in .ci/last-tenth, and records itself if it passes
  --part   runs only the in-memory files, the files that start processes, the compatibility checks, or the mutants
  --list   prints the files and mutants instead of running them`

const record = join(root, ".ci/last-tenth")

/** Returns whether it has passed. @param {string} script @param {ReadonlyArray<string>} args */
const node = (script, args, env = {}) =>
  spawnSync(process.execPath, [join(root, script), ...args], {
    cwd: root,
    stdio: "inherit",
    env: { ...process.env, ...env }
  })
    .status === 0

/** @param {ReadonlyArray<string>} args @param {string} name */
const vitest = (args, name, mode = "long") =>
  node("node_modules/vitest/vitest.mjs", ["run", "--mode", mode, ...args], {
    COUNTS: `test-results/counts.long-${name}`,
    TEST_LONG: "true"
  })

const onlySlowCases = ["--testNamePattern", slowGroup.replace(/[()]/g, "\\$&")]

/** @typedef {{ tenth: number | null, lists: boolean }} Choice */

/**
 * Runs the long files and the slow cases of other files.
 * @param {string} name @param {string} mode @param {(file: string) => boolean} includes
 */
const files = (name, mode, includes) => (/** @type {Choice} */ { lists, tenth }) => {
  /** @param {string} file */
  const isChosen = (file) => (tenth === null || tenthOf(file) === tenth) && includes(file)
  const long = longFiles().filter(isChosen)
  const others = filesWithSlowCases().filter(isChosen)
  if (lists) {
    for (const file of [...long, ...others]) console.log(file)
    return true
  }
  // Given no file, Vitest would run all.
  const results = [
    long.length === 0 || vitest(long, name, mode),
    others.length === 0 || vitest([...onlySlowCases, ...others], `${name}-slow`, mode)
  ]
  return results.every(Boolean)
}

/** @type {Readonly<Record<string, (choice: Choice) => boolean>>} */
const parts = {
  memory: files("memory", "long-memory", (file) => !startsProcesses(file)),
  processes: files("processes", "long", startsProcesses),
  compat: ({ lists, tenth }) => {
    const chosen = compatFiles().filter((file) => tenth === null || tenthOf(file) === tenth)
    if (lists) { for (const file of chosen) console.log(file) }
    return lists || chosen.length === 0 || vitest([...onlySlowCases, ...chosen], "compat", "compat")
  },
  mutants: ({ lists, tenth }) =>
    node("node_modules/vite-node/dist/cli.mjs", [
      "test/mutation/main.ts",
      "--",
      ...tenth === null ? [] : ["--tenth", `${tenth}`],
      ...lists ? ["--list"] : []
    ])
}

/** Returns the exit code. @param {Array<string>} args */
const main = (args) => {
  if (args.length > 0 && !/^--(?:tenth|part|list|help)\b/.test(String(args[0]))) return vitest(args, "chosen") ? 0 : 1
  const { positionals, values: { help, list, part, tenth: given, ...unknown } } = parseArgs({
    args,
    strict: false,
    options: { tenth: { type: "string" }, part: { type: "string" }, list: { type: "boolean" } }
  })
  const isNext = given === "next"
  const tenth = given === undefined ? null : isNext ? Number(readFileSync(record, "utf8")) % tenths + 1 : Number(given)
  const chosen = Object.entries(parts).filter(([name]) => part === undefined || name === part)
  const isTenth = tenth === null || (Number.isInteger(tenth) && tenth >= 1 && tenth <= tenths && given !== true)
  if (help || !isTenth || chosen.length === 0 || positionals.length + Object.keys(unknown).length > 0) {
    console.error(usage)
    return help ? 0 : 2
  }
  const results = chosen.map(([name, run]) => ({ name, hasPassed: run({ tenth, lists: list === true }) }))
  const hasPassed = results.every((one) => one.hasPassed)
  if (list) return hasPassed ? 0 : 1
  for (const one of results) console.log(`${one.name}: ${one.hasPassed ? "passed" : "FAILED"}`)
  if (hasPassed && isNext && part === undefined) {
    writeFileSync(record, `${tenth}\n`)
    recordSeconds()
    console.log(`Tenth ${tenth} has passed. Commit .ci/last-tenth and .ci/seconds.txt.`)
  }
  return hasPassed ? 0 : 1
}

process.exitCode = main(process.argv.slice(2))
