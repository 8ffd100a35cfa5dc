/** Every kind of cluster is upgraded in the middle of random faults. */
import { assert, it } from "vitest"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { testSeed } from "../../setup/chance.ts"
import { settings } from "./settings.ts"
import { setups } from "./upgraded.ts"

it.each(Object.entries(setups))("an upgrade with %s keeps all promises", (_, setup) => {
  const { violation } = Simulation.run(settings({ ...setup, seed: BigInt(testSeed), durationMs: 12_000 }))
  assert.isNull(violation, violation?.message)
})
