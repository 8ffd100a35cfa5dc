import { execFile } from "node:child_process"
import { assert, it } from "vitest"
import { mutants } from "./mutants.ts"

it("the ledger catches each of its mutants, and a dropped move in every mode", { timeout: 600_000 }, async () => {
  const output = await new Promise<string>((resolve) =>
    execFile("npm", ["run", "mutants", "--", "ledger:", "--jobs", "1"], (_, stdout, stderr) => resolve(stdout + stderr))
  )
  assert.include(output, `\n${mutants.length} of ${mutants.length} mutants caught`, output)
})
