#!/usr/bin/env node
/**
 * Runs a commit's share of the long tests, chosen by the files that differ from LONG_BASE (default: its parent). Tests
 * with many cases run only a slice of them (test/setup/slice.ts). `--list` only prints the choice.
 */
import { execFileSync, spawnSync } from "node:child_process"
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { longSecondsOf } from "./durations.js"
import { longFiles } from "./longFiles.js"
import { root, vitest } from "./longRun.js"
import { drawFor, select } from "./longSelection.js"

/** The regular tests that try more cases in the long run count as one entry, of which CI runs one of several parts. */
const often = { name: "often", parts: 6, seconds: 60 }

const options = /** @type {const} */ ({ cwd: root, encoding: "utf8" })
const commit = execFileSync("git", ["rev-parse", "HEAD"], options).trim()
const base = process.env["LONG_BASE"] ?? "HEAD^"
const diff = spawnSync("git", ["diff", "--name-only", base, "HEAD", "--"], options)
if (diff.status !== 0) console.log(`${base} is not in this clone, so all long tests are chosen at random.`)

const seconds = new Map(longFiles(root).map((file) => [file, longSecondsOf(root, file)])).set(often.name, often.seconds)
const chosen = select({
  commit,
  changed: diff.stdout.split("\n").filter((path) => path !== ""),
  seconds,
  read: (path) => existsSync(join(root, path)) ? readFileSync(join(root, path), "utf8") : ""
})
const slice = drawFor(commit, "slice")
console.log(`LONG_SLICE=${slice}, of ${seconds.size}: ${chosen.join(", ")}`)

/** @param {string} project @param {ReadonlyArray<string>} args */
const run = (project, ...args) =>
  vitest(["--project", project, ...args], { LONG_SLICE: String(slice), COUNTS: `test-results/counts.${project}` }) ?? 1

if (!process.argv.includes("--list")) {
  const named = chosen.filter((name) => name !== often.name)
  process.exitCode = Math.max(
    named.length === 0 ? 0 : run("long", ...named),
    chosen.includes(often.name) ? run("often", `--shard=${1 + slice % often.parts}/${often.parts}`) : 0
  )
}
