#!/usr/bin/env node
/**
 * Runs a commit's share of the long tests. Tests with many cases run only a slice of them (test/setup/slice.ts).
 * `--list` only prints the choice.
 */
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { changesIn } from "./changes.js"
import { longSecondsOf } from "./durations.js"
import { longFiles, oftener } from "./longFiles.js"
import { root, vitest } from "./longRun.js"
import { budgetSeconds, drawFor, select } from "./longSelection.js"

const { changed, commit } = changesIn(root)
const seconds = new Map([...longFiles(root), ...oftener(root)].map((file) => [file, longSecondsOf(root, file)]))
const chosen = select({
  commit,
  changed,
  seconds,
  read: (path) => existsSync(join(root, path)) ? readFileSync(join(root, path), "utf8") : ""
})
const slice = drawFor(commit, "slice")
console.log(`LONG_SLICE=${slice}, of ${seconds.size}: ${chosen.join(", ")}`)

let statedSeconds = 0
for (const [index, file] of process.argv.includes("--list") ? [] : chosen.entries()) {
  const stated = Number(seconds.get(file))
  // A machine that was slower than stated so far will be so with the next file too.
  if (index > 0 && process.uptime() + stated * Math.max(1, process.uptime() / statedSeconds) > budgetSeconds) {
    console.log(`No time is left for ${file}.`)
    continue
  }
  statedSeconds += stated
  if (vitest([file], { LONG_SLICE: String(slice), COUNTS: `test-results/counts.long${index}` }) !== 0) {
    process.exitCode = 1
  }
}
