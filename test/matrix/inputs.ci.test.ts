import { it } from "vitest"
import { throughFaults, withRapier } from "./inputs.ts"

for (const way of ["runners", "tabs"] as const) {
  it(`inputs replace differences, through joins, a failover and a client's own error: ${way}`, () => throughFaults(way))
}

it("the Rapier recipe takes under 5 KB/s for each of eight busy players", withRapier)
