/** These take hours, so they run as a bundle, and on all cores. */
import { availableParallelism } from "node:os"
import { assert, describe, it } from "vitest"
import { failuresOf } from "../../setup/scripts.ts"
import { ways } from "../modes.ts"

const [seeds, cores] = [500, availableParallelism()]

describe.each(ways)("%s", (way) => {
  it("every kind of deploy keeps the matches", async () => {
    const failures = await failuresOf("deploys", way, "--kind", "all")
    assert.isEmpty(failures, failures)
  })

  it(`the ledger holds in ${seeds} histories of deploys and faults`, async () => {
    const lastOf = (part: number): number => Math.floor(seeds * part / cores)
    const parts = Array.from(
      { length: cores },
      (_, part) => failuresOf("deploys", way, lastOf(part) + 1, lastOf(part + 1))
    )
    const failures = (await Promise.all(parts)).join("")
    assert.isEmpty(failures, failures)
  }, 3_600_000)
})
