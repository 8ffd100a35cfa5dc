#!/usr/bin/env node
/** Reports the project's sizes, and compares them with the figures in sizes.json. */
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { compare } from "./sizes/compare.js"

const help = `Usage: npm run sizes [-- --record [WORD]]

Measures the last build, and exits with 1 if a size is more than a tenth above its figure in sizes.json.

  --record [WORD]  save the measured figures: all, or those with WORD in their name. Give the reason in the commit.
  --help           show this help`

const [flag, word = "", ...more] = process.argv.slice(2)
if (flag !== undefined && (flag !== "--record" || more.length > 0)) {
  console.log(help)
  process.exit(["--help", "-h"].includes(flag) ? 0 : 2)
}
if (!existsSync(new URL("../dist/.built", import.meta.url))) {
  console.error("There is no full build to measure. Run \"npm run build\" first.")
  process.exit(2)
}

const file = new URL("../sizes.json", import.meta.url)
const recorded = JSON.parse(readFileSync(file, "utf8"))
const measured = await (await import("./sizes/measure.js")).measure()
const { problems, report } = compare(recorded, measured)
console.log(report)

if (flag === "--record") {
  const chosen = Object.entries(measured).filter(([name]) => name.toLowerCase().includes(word.toLowerCase()))
  if (chosen.length === 0) {
    console.error(`\nNo figure has "${word}" in its name.`)
    process.exit(2)
  }
  writeFileSync(file, `${JSON.stringify({ ...word !== "" && recorded, ...Object.fromEntries(chosen) }, null, 2)}\n`)
  console.log(`\nRecorded ${chosen.length} of them in sizes.json.`)
} else if (problems.length > 0) {
  console.error(`\n${problems.join("\n")}`)
  console.error("If that is intended, run \"npm run sizes -- --record\" and give the reason in the commit.")
  process.exitCode = 1
}
