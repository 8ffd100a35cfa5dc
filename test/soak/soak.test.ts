import { execFileSync } from "node:child_process"
import { mkdtempSync, readFileSync } from "node:fs"
import { join, relative } from "node:path"
import { assert, inject, it } from "vitest"
import { filesWithSlowCases, longFiles, soakFiles, startsProcesses, suiteOf, testFiles } from "../../.ci/suites.js"
import { type Exit, runSearch, type Search } from "./search.ts"
import { runShell } from "./shell.ts"

/** Each job takes a second. */
const search = async (traits: Partial<Search>, seconds: number, exit: Exit = "passed") => {
  const reports: Array<{ command: string; seed: number; outcome: string }> = []
  const finished = await runSearch(
    { name: "letters", jobs: [..."abc"].map((name) => () => name), ...traits },
    5,
    1_000 * seconds,
    {
      cores: 1,
      nowMs: () => 1_000 * reports.length,
      isCancelled: () => false,
      run: async () => exit,
      report: (command, seed, outcome) => reports.push({ command, seed, outcome })
    }
  )
  return { finished, reports }
}

it("a search runs all its jobs before it repeats one, each time with a new seed, until its time is up", async () => {
  const { finished, reports } = await search({}, 7)
  assert.sameMembers(reports.slice(0, 3).map(({ command }) => command), [..."abc"])
  assert.deepEqual([finished, new Set(reports.map(({ seed }) => seed)).size], [3, 7])
  assert.lengthOf((await search({ isFinite: true }, 7)).reports, 3)
})

it.each([["failed", false, "failed", 1], ["stopped", false, "hung", 0], ["stopped", true, "unfinished", 0]] as const)(
  "a job that has %s (interruptible: %s) is reported as %s",
  async (exit, isInterruptible, outcome, count) => {
    const { finished, reports } = await search({ isInterruptible }, 0, exit)
    assert.deepEqual([finished, reports.map((report) => report.outcome)], [count, [outcome]])
  }
)

it("a command's log has the command and its output, and a command that overruns is stopped", async () => {
  const log = join(mkdtempSync(join(inject("scratch"), "soak-")), "log")
  const run = (command: string, limitMs = 100_000) => runShell(command, log, limitMs, new AbortController().signal)
  assert.equal(await run("true"), "passed")
  assert.equal(await run("exec sleep 600", 50), "stopped")
  assert.equal(await run("echo lost >&2; exit 3"), "failed")
  assert.equal(readFileSync(log, "utf8"), "$ echo lost >&2; exit 3\nlost\n")
})

it("a file's suites follow from its name and its imports", () => {
  assert.include(longFiles(), "test/layers/node/mesh/bridges.long.test.ts")
  assert.notInclude(longFiles(), "test/layers/node/mesh/healing.ci.test.ts")
  assert.include(filesWithSlowCases(), "test/layers/node/mesh/healing.ci.test.ts")
  assert.notInclude(filesWithSlowCases(), "test/core/raft/simulation.ci.test.ts")
  assert.includeMembers(soakFiles(), ["test/core/raft/simulation.ci.test.ts", "test/fuzz/fuzz.soak.test.ts"])
  assert.deepEqual(
    ["test/layers/node/mesh/healing.ci.test.ts", "test/journeys/process/smoke.ci.test.ts"].map(startsProcesses),
    [
      false,
      true
    ]
  )
})

it("no test file is left out of every suite", () => {
  const listed = execFileSync("npx", ["vitest", "list", "--filesOnly", "--json"], { encoding: "utf8" })
  const configured = JSON.parse(listed).map(({ file }: { file: string }) => relative(".", file))
  const expected = testFiles().filter((path) =>
    ["quick", "ci"].includes(suiteOf(path)) && (process.env["TEST_CONFORMANCE"] || !path.includes(".conformance."))
  )
  assert.sameMembers(configured, [...expected])
})
