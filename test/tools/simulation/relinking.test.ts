import { assert, it } from "vitest"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { at, B, crash, partition } from "./mutants/scenario.ts"
import { settings } from "./settings.ts"

it("a node that restarted during a split does not wait for a peer that is still linked to its previous process", () => {
  const lines: Array<string> = []
  // By the end of this split, TCP waits seconds for the retransmission that would reset the old link.
  const script = { disks: "identity", faults: [at(600, partition([B], 6_800)), at(700, crash(B, 300))] } as const
  Simulation.run(settings({ nodes: 2, mode: "safety", durationMs: 10_000, script }), {
    kept: 0,
    write: (line) => lines.push(line)
  })
  const msOf = (step: RegExp): number => parseFloat(lines.find((line) => step.test(line))!)
  assert.isBelow(msOf(/B2 {2}link up/) - msOf(/A1 > B2 {2}announcement/), 1_000)
})
