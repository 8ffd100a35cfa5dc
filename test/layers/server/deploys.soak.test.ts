/** Deploys and sleeping rooms under random faults. `npm run bench -- shards --deploys` runs more seeds. */
import { assert, test } from "vitest"
import * as Runs from "../../../src/tools/simulation/sharded/Runs.ts"
import { freshSeeds } from "../../setup/soak.ts"

test.each(freshSeeds(6))("seed %i migrates its rooms without a violation", (seed) => {
  const { counts, finding } = Runs.runWithDeploys(seed, 30_000)
  assert.isNull(finding)
  assert.isAbove(counts["migrated"]!, 0)
})
