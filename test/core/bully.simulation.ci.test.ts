/**
 * The election under random faults. Invariants hold after every step, and once the faults end, one node hosts and all
 * follow it.
 */
import { assert, describe, it } from "vitest"
import { fc } from "../setup/chance.ts"
import { soaked } from "../setup/soak.ts"
import { scenario } from "./bully/scenarios.ts"
import { type Scenario, Simulation } from "./bully/Simulation.ts"

/** The time allowed from the last fault until all follow one host. Dropped links are redialled after 1 s. */
const settledWithinMs = 6_000
/** How long the result must then stay stable. With preemption, the highest node has taken over by then. */
const calmForMs = 6_000

/** Runs a scenario, and fails if it violates an invariant or does not settle. */
const play = (scenario: Scenario): Simulation => {
  const simulation = new Simulation(scenario)
  simulation.play()
  simulation.run(settledWithinMs)
  assert.isNull(simulation.unsettled(), simulation.describe())
  return simulation
}

const runs = Number(process.env["BULLY_RUNS"] ?? soaked(200, 1_000))

describe("bully", () => {
  for (const preempt of [true, false]) {
    it(`settles on one host after any faults, ${preempt ? "with" : "without"} preemption`, async () => {
      await fc.assert(
        fc.property(scenario({ preempt, startMsMax: 600, fresh: true }), (scenario) => {
          const simulation = play(scenario)
          const reign = simulation.living.find((process) => process.hosts)!.state.accepted!
          simulation.run(calmForMs)
          assert.isNull(simulation.unsettled(), simulation.describe())
          const later = simulation.living.find((process) => process.hosts)!.state.accepted!
          if (preempt) assert.strictEqual(later.host, simulation.living.map((process) => process.id).sort().at(-1))
          else assert.deepStrictEqual(later, reign)
        }),
        { numRuns: runs }
      )
    }, 3_600_000)
  }
})
