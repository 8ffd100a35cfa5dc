#!/usr/bin/env node
/** Updates .ci/seconds.txt with the time that each test file took in the runs in test-results. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { root } from "./suites.js"

const record = join(root, ".ci/seconds.txt")
const results = join(root, "test-results")

/** @param {string} path */
const rowsOf = (path) => readFileSync(path, "utf8").split("\n").filter(Boolean).map((line) => line.trim().split(/ +/))

/** A file with slow cases has one row for CI and one for the long suite. */
export const recordSeconds = () => {
  const rows = rowsOf(record)
  // Files that were chosen by hand may have run only in part.
  for (const name of readdirSync(results).filter((one) => /^seconds\.counts(?!\.long-chosen)/.test(one))) {
    const suite = name.includes(".long-") ? "long" : "ci"
    rows.push(...rowsOf(join(results, name)).map(([seconds = "", file = ""]) => [seconds, suite, file]))
  }
  const lines = new Map(
    rows.filter(([, , file = ""]) => existsSync(join(root, file)))
      .map((
        [seconds = "", suite = "", file]
      ) => [`${suite} ${file}`, `${seconds.padStart(7)} ${suite.padEnd(4)} ${file}\n`])
  )
  writeFileSync(record, [...lines.keys()].sort().map((key) => lines.get(key)).join(""))
}

if (import.meta.main) recordSeconds()
