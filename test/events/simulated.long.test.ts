/**
 * Thin clients get each event exactly once under random faults. Each run simulates 20 s. `SIM_RUNS=180` makes an hour, and
 * `SIM_FIRST` is the first seed.
 */
import { assert, it } from "vitest"
import * as Simulation from "../../src/simulation/Simulation.ts"
import predicted, { chimes } from "./chimes.ts"

const setups: ReadonlyArray<readonly [string, Partial<Simulation.Settings>]> = [
  ["prediction", { game: predicted }],
  ["prediction and a quorum", { game: predicted, quorum: true, transport: "udp" }],
  ["prediction and Raft", { game: predicted, election: "raft" }],
  ["secrets", { game: chimes({ hasSecrets: true }), transport: "udp" }],
  ["extrapolated views", { game: chimes({ ahead: (view) => view }) }],
  ["prediction over the internet", { game: predicted, internet: true, transport: "udp" }]
]

const [first, length] = [Number(process.env.SIM_FIRST ?? 1), Number(process.env.SIM_RUNS ?? setups.length)]
const runs = Array.from({ length }, (_, at) => [first + at, ...setups[(first + at - 1) % setups.length]!] as const)

it.each(runs)("seed %i, with %s", async (seed, _name, setup) => {
  // The test runner's worker must answer its parent between runs.
  await new Promise((resolve) => setImmediate(resolve))
  const settings = { ...Simulation.defaults, nodes: 3, players: 4, durationMs: 20_000, game: predicted, ...setup }
  const { events, violation } = Simulation.run({ ...settings, seed: BigInt(seed) })
  console.log(`seed ${seed}: ${JSON.stringify(events)}`)
  assert.isNull(violation && violation.message)
  assert.isAbove(events!.delivered, 0)
})
