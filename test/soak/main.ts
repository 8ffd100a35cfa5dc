/** `npm run soak`: searches for new faults with fresh seeds, and fails if it finds any. */
import { randomInt } from "node:crypto"
import { mkdirSync, mkdtempSync, rmSync } from "node:fs"
import { availableParallelism } from "node:os"
import { join } from "node:path"
import { parseArgs } from "node:util"
import build from "../journeys/process/setup.ts"
import { runSearch, seedMax } from "./search.ts"
import { runShell } from "./shell.ts"

const usage = `Usage: npm run soak -- --minutes N [--only TEXT] [--seed N] [--list]

  --minutes N  the time to search for. The searches share it equally, and each runs at least one job
  --only TEXT  runs only the search with this name, or else the jobs whose command contains TEXT
  --seed N     the first seed (default: a random one)
  --list       prints the searches and their jobs without running them`

const refuse = (problem: string): never => {
  console.error(`${problem}\n\n${usage}`)
  return process.exit(2)
}

const parse = () => {
  const [text, flag] = [{ type: "string" }, { type: "boolean" }] as const
  try {
    return parseArgs({ options: { minutes: text, only: text, seed: text, list: flag, help: flag } }).values
  } catch (error) {
    return refuse((error as Error).message)
  }
}

const { help, list, minutes, only = "", seed = String(randomInt(seedMax)) } = parse()
if (help) {
  console.log(usage)
  process.exit(0)
}
if (!/^\d+$/.test(seed) || Number(seed) >= seedMax) refuse(`--seed must be a whole number below ${seedMax}.`)
if (!list && !(Number(minutes) > 0 && Number(minutes) <= 10_080)) {
  refuse("--minutes must be a number above 0, up to a week.")
}
const firstSeed = Number(seed)
// This loads most of the source, so it comes after the checks.
const { searches } = await import("./searches.ts")
const named = searches.filter(({ name }) => name === only)
const selected = named.length > 0 ? named : searches
  .map((search) => ({ ...search, jobs: search.jobs.filter((job) => job(firstSeed).includes(only)) }))
  .filter(({ jobs }) => jobs.length > 0)
if (selected.length === 0) {
  refuse(`No search or job matches "${only}". The searches are ${searches.map(({ name }) => name).join(", ")}.`)
}

const soak = async (): Promise<void> => {
  build()
  // Not in test-results, which .ci/run empties.
  mkdirSync(".cache/soak", { recursive: true })
  const directory = mkdtempSync(`.cache/soak/${firstSeed}-`)
  const cancel = new AbortController()
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => cancel.abort())
  cancel.signal.addEventListener("abort", () => console.log("Interrupted. Running jobs get up to 10 s to clean up."))
  console.log(`First seed: ${firstSeed}. Logs of jobs that do not pass: ${directory}`)

  const endMs = performance.now() + 60_000 * Number(minutes)
  const [findings, coverage]: [Array<string>, Array<string>] = [[], []]
  for (const [index, search] of selected.entries()) {
    if (!cancel.signal.aborted) console.log(`Searching: ${search.name}`)
    const logOf = (jobSeed: number): string => join(directory, `${search.name}-${jobSeed}.log`)
    const deadlineMs = performance.now() + (endMs - performance.now()) / (selected.length - index)
    const finished = await runSearch(search, firstSeed, deadlineMs, {
      cores: availableParallelism(),
      nowMs: () => performance.now(),
      isCancelled: () => cancel.signal.aborted,
      run: (command, jobSeed, limitMs) => runShell(command, logOf(jobSeed), limitMs, cancel.signal),
      report: (command, jobSeed, outcome) => {
        console.log(`${outcome.padEnd(11)}${command.length > 160 ? `${command.slice(0, 160)}…` : command}`)
        if (outcome === "passed") rmSync(logOf(jobSeed))
        else if (outcome !== "unfinished") findings.push(`FINDING (${outcome}): ${command}\n  ${logOf(jobSeed)}`)
      }
    })
    coverage.push(`${search.name.padEnd(11)}different jobs finished: ${finished} of ${search.jobs.length}`)
  }
  console.log(["", ...coverage, ...findings, `Findings: ${findings.length}`].join("\n"))
  process.exitCode = findings.length > 0 ? 1 : cancel.signal.aborted ? 130 : 0
}

if (list) {
  console.log(selected.flatMap(({ jobs, name }) => [`# ${name}`, ...jobs.map((job) => job(firstSeed))]).join("\n"))
} else await soak()
