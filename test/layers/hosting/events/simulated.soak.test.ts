/** Thin clients get each event exactly once under random faults. */
import { assert, it } from "vitest"
import * as Simulation from "../../../../src/tools/simulation/Simulation.ts"
import { testSeed } from "../../../setup/chance.ts"
import predicted, { chimes } from "./chimes.ts"

const setups: ReadonlyArray<readonly [string, Partial<Simulation.Settings>]> = [
  ["prediction", { game: predicted }],
  ["prediction and a quorum", { game: predicted, quorum: true, transport: "udp" }],
  ["prediction and Raft", { game: predicted, election: "raft" }],
  ["secrets", { game: chimes(), transport: "udp" }],
  ["extrapolated views", { game: chimes({ ahead: (view) => view }) }],
  ["prediction over the internet", { game: predicted, internet: true, transport: "udp" }]
]

const runs = setups.map((setup, at) => [testSeed + at, ...setup] as const)

it.each(runs)("seed %i, with %s", async (seed, _name, setup) => {
  // The test runner's worker must answer its parent between runs.
  await new Promise((resolve) => setImmediate(resolve))
  const settings = { ...Simulation.defaults, nodes: 3, players: 4, durationMs: 20_000, game: predicted, ...setup }
  const { events, violation } = Simulation.run({ ...settings, seed: BigInt(seed) })
  assert.isNull(violation && violation.message)
  assert.isAbove(events!.delivered, 0)
})
