/** The tenths of the long suite leave nothing out. */
import { execFile } from "node:child_process"
import { readFileSync } from "node:fs"
import { promisify } from "node:util"
import { assert, it } from "vitest"
import { compatFiles, filesWithSlowCases, longFiles, tenthOf, tenths, testFiles } from "../../.ci/suites.js"
import { allWays, waysInCi } from "../matrix/modes.ts"
import { titles, waysOf } from "../matrix/stories.ts"
import { all as mutants } from "../mutation/all.ts"

const numbers = Array.from({ length: tenths }, (_, at) => at + 1)

const listed = async (...args: ReadonlyArray<string>): Promise<ReadonlyArray<string>> =>
  (await promisify(execFile)(process.execPath, [".ci/long.js", "--list", ...args])).stdout.split("\n").filter(Boolean)

it("every long file and every file with slow cases is in exactly one tenth", async () => {
  const found: Array<string> = []
  for (const tenth of numbers) {
    for (const part of ["memory", "processes"]) found.push(...await listed("--tenth", `${tenth}`, "--part", part))
  }
  assert.deepEqual(found.sort(), [...longFiles(), ...filesWithSlowCases()].sort())
  const definesSlowCases = (file: string) =>
    /\b(?:slow|rarely|firstRowInCi|inModes|eachScenario)\((?!\))/.test(readFileSync(file, "utf8"))
  // `findings` only quotes such calls.
  const others = testFiles().filter((file) => !/\.(?:long|soak)\.|\/(?:tenths\.ci|findings)\.test/.test(file))
  assert.includeMembers(found, others.filter(definesSlowCases))
})

it("every compatibility check with slow cases is in exactly one tenth", async () => {
  const found: Array<string> = []
  for (const tenth of numbers) found.push(...await listed("--tenth", `${tenth}`, "--part", "compat"))
  assert.deepEqual(found.sort(), compatFiles())
  assert.includeMembers(
    found,
    ["golden", "serverStories", "runnerStories"].map((name) => `test/compat/${name}.compat.ts`)
  )
})

it("every mutant is in a tenth, and a tenth runs its own", async () => {
  assert.sameMembers([...new Set(mutants.map(({ name }) => tenthOf(name)))], numbers)
  const own = mutants.filter(({ name }) => tenthOf(name) === 7).map(({ name }) => name)
  assert.deepEqual(await listed("--tenth", "7", "--part", "mutants"), own)
})

it("the modes that CI leaves out have the ledger's stories in the long suite", () => {
  assert.include(filesWithSlowCases(), "test/matrix/stories.ci.test.ts")
  assert.sameMembers([...new Set(titles.flatMap((title) => waysOf(title)))], [...allWays])
  assert.includeMembers([...allWays], [...waysInCi])
})
