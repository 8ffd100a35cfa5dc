/** These take hours, so they run as a bundle, and on all cores. */
import { execFile } from "node:child_process"
import { availableParallelism } from "node:os"
import { assert, describe, it } from "vitest"
import { ways } from "../modes.ts"

const [seeds, cores] = [500, availableParallelism()]

/** Resolves to the output of a run that has failed, or else to nothing. */
const failuresOf = (...args: ReadonlyArray<string | number>): Promise<string> =>
  new Promise((resolve) =>
    execFile(
      "npm",
      ["run", "--silent", "deploys", "--", ...args.map(String)],
      (error, stdout) => resolve(error === null ? "" : stdout + error.message)
    )
  )

describe.each(ways)("%s", (way) => {
  it("every kind of deploy keeps the matches", async () => {
    const failures = await failuresOf(way, "--kind", "all")
    assert.isEmpty(failures, failures)
  })

  it(`the ledger holds in ${seeds} histories of deploys and faults`, async () => {
    const lastOf = (part: number): number => Math.floor(seeds * part / cores)
    const parts = Array.from({ length: cores }, (_, part) => failuresOf(way, lastOf(part) + 1, lastOf(part + 1)))
    const failures = (await Promise.all(parts)).join("")
    assert.isEmpty(failures, failures)
  }, 3_600_000)
})
