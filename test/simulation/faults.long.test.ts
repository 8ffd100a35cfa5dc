/** Each kind of fault can be injected, and a cluster keeps its promises under it. */
import { assert, it } from "vitest"
import { faultKinds } from "../../src/simulation/faults/Fault.ts"
import * as Simulation from "../../src/simulation/Simulation.ts"
import { settings } from "./settings.ts"

it.each(faultKinds)("a simulation keeps all promises under %s", (kind) => {
  const { fired, violation } = Simulation.run(settings({ kinds: [kind], every: true, seed: 7n }))
  assert.isNull(violation)
  assert.isAbove(fired.get(kind) ?? 0, 0)
})
