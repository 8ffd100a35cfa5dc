/** Effects under random faults. */
import { assert, test } from "vitest"
import * as Runs from "../../../../src/tools/simulation/sharded/Runs.ts"
import * as Simulation from "../../../../src/tools/simulation/Simulation.ts"
import { freshSeeds } from "../../../setup/soak.ts"
import { mall, market } from "./shop.ts"

const seeds = freshSeeds(3)
const breathe = () => new Promise((resolve) => setImmediate(resolve))

test.each(
  [
    ["bully", { game: market("tick") }],
    ["Raft, with matches", { game: mall, election: "raft", results: true }],
    ["a quorum and thin clients", { game: market("tick"), quorum: true, players: 2 }],
    ["a committed game", { game: market("committed") }]
  ] as const
)("%s", async (_name, settings) => {
  let handled = 0
  for (const seed of seeds) {
    const { effects, violation } = Simulation.run({ ...Simulation.defaults, nodes: 3, ...settings, seed: BigInt(seed) })
    assert.isNull(violation && `seed ${seed}: ${violation.message}`)
    handled += effects!
    await breathe()
  }
  assert.isAbove(handled, 20 * seeds.length)
})

test("runners", async () => {
  let handled = 0
  for (const seed of seeds) {
    const { counts, finding } = Runs.run(seed, 60_000, undefined, true)
    assert.isNull(finding && `seed ${seed}: ${finding}`)
    handled += counts["effects"]!
    await breathe()
  }
  assert.isAbove(handled, 20 * seeds.length)
})
