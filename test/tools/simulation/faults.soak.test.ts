/** A cluster keeps its promises under random faults of each kind. */
import { assert, it } from "vitest"
import { faultKinds } from "../../../src/tools/simulation/faults/Fault.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { testSeed } from "../../setup/chance.ts"
import { settings } from "./settings.ts"

it.each(faultKinds)("a simulation keeps all promises under %s", (kind) => {
  const { violation } = Simulation.run(settings({ kinds: [kind], every: true, seed: BigInt(testSeed) }))
  assert.isNull(violation)
})
