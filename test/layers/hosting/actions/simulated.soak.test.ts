/** Bots that send actions, under the simulator's random faults and all its oracles. */
import { assert, it } from "vitest"
import * as Simulation from "../../../../src/tools/simulation/Simulation.ts"
import { freshSeeds } from "../../../setup/soak.ts"
import { type Notes, scribbling } from "./notebook.ts"

it.each(
  [
    ["a mesh", "tick", { nodes: 3 }],
    ["peers", "tick", { nodes: 3, players: 2, transport: "udp", quorum: true }],
    ["a committed game", "committed", { nodes: 3 }]
  ] as const
)("no action is repeated or reordered on %s", (_, ordering, shape) => {
  let notesMax = 0
  const view = (notes: Notes): Notes => {
    notesMax = Math.max(notesMax, Object.values(notes).flat().length)
    return notes
  }
  for (const seed of freshSeeds(3).map(BigInt)) {
    const game = scribbling(ordering, { view })
    const settings = { ...Simulation.defaults, ...shape, seed, game, durationMs: 12_000, checkRules: true }
    assert.isNull(Simulation.run(settings).violation, `seed ${seed}`)
  }
  assert.isAbove(notesMax, 50)
})
