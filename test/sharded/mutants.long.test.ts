/** The simulation of runners notices when anything that keeps a promise is taken out. */
import { assert, describe, it } from "vitest"
import type { Outcome } from "../../src/simulation/sharded/ShardedSimulation.ts"
import { type Edit, mutant, root } from "../mutation/build.ts"
import { complete } from "../process/commands.ts"
import { sliceOf } from "../setup/slice.ts"
import { mutants } from "./mutants/mutants.ts"

const seedsMax = 60

const built = (name: string, edits: ReadonlyArray<Edit>) =>
  mutant({
    name: `sharded-${name.replace(/\W+/g, "-")}`,
    edits,
    script: "test/sharded/mutants/search.ts",
    source: "src"
  })

const search = async (script: Promise<string>, first: number, seeds: number): Promise<Outcome> =>
  JSON.parse(
    (await complete(root, process.execPath, await script, `${first}`, `${seeds}`, "60")).trim().split("\n").at(-1)!
  )

const whole = built("whole", [])

describe("without", () => {
  for (const { edits, lacks, seed: known } of sliceOf(mutants, 3)) {
    it(lacks, async () => {
      const { finding, seed } = await search(built(lacks, edits), known, seedsMax)
      assert.isNotNull(finding, `not caught by ${seedsMax} seeds`)
      if (seed !== known) console.warn(`${lacks}: caught by seed ${seed} now (${finding})`)
      assert.isNull((await search(whole, seed, 1)).finding)
    })
  }
})
