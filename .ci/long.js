#!/usr/bin/env node
/**
 * Runs a subset of the long tests for a commit. Files are ordered by the commit's hash, and taken until they add up to
 * the budget. Tests with many cases run only a slice of them (test/setup/slice.ts).
 */
import { execFileSync, spawnSync } from "node:child_process"
import { createHash } from "node:crypto"
import { join, resolve } from "node:path"
import { longSecondsOf } from "./durations.js"
import { longFiles } from "./longFiles.js"

const budgetSeconds = 100
/** A file over the budget may still run alone, up to this duration. */
const aloneSecondsMax = 160

/** The number of slices into which tests with many cases are split. */
const oftenParts = 6

const root = resolve(import.meta.dirname, "..")
const commit = execFileSync("git", ["rev-parse", "HEAD"], { cwd: root, encoding: "utf8" }).trim()

const files = longFiles(root)
/** @type {Readonly<Record<string, number>>} */
const seconds = { ...Object.fromEntries(files.map((file) => [file, longSecondsOf(root, file)])), often: 60 }

/** @param {string} name */
const rank = (name) => createHash("sha256").update(`${commit} ${name}`).digest("hex")
const chosen = []
let left = budgetSeconds
for (const name of [...files, "often"].sort((a, b) => rank(a) < rank(b) ? -1 : 1)) {
  if ((seconds[name] ?? 0) > (chosen.length === 0 ? aloneSecondsMax : left)) continue
  left -= seconds[name] ?? 0
  chosen.push(name)
}
const slice = String(parseInt(rank("slice").slice(0, 6), 16))
console.log(`LONG_SLICE=${slice}, of ${files.length + 1}: ${chosen.join(", ")}`)

/** @param {string} project @param {ReadonlyArray<string>} args */
const vitest = (project, ...args) =>
  spawnSync(
    process.execPath,
    [
      join(root, "node_modules/vitest/vitest.mjs"),
      "run",
      "--config",
      "vitest.long.config.ts",
      "--project",
      project,
      ...args
    ],
    {
      cwd: root,
      stdio: "inherit",
      env: { ...process.env, LONG_SLICE: slice, COUNTS: `test-results/counts.${project}` }
    }
  ).status ?? 1

const named = chosen.filter((name) => name !== "often")
const codes = [
  named.length === 0 ? 0 : vitest("long", ...named),
  chosen.includes("often") ? vitest("often", `--shard=${1 + Number(slice) % oftenParts}/${oftenParts}`) : 0
]
process.exitCode = Math.max(...codes)
