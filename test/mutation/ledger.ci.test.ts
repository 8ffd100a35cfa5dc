import { execFile } from "node:child_process"
import { assert, it } from "vitest"
import { waysInCi } from "../matrix/modes.ts"
import { mutants } from "../matrix/mutants.ts"

const names = mutants.filter(({ scenario }) => waysInCi.includes(scenario.way)).map(({ lacks }) => `ledger: ${lacks}`)

it("the ledger catches its mutants, and a dropped move in each of CI's modes", { timeout: 600_000 }, async () => {
  const output = await new Promise<string>((resolve) =>
    execFile("npm", ["run", "mutants", "--", ...names, "--jobs", "1"], (_, stdout, stderr) => resolve(stdout + stderr))
  )
  assert.include(output, `\n${names.length} of ${names.length} mutants caught`, output)
})
