/** A node and a copy of its directory each give one side of a split a majority. Afterwards the cluster must be one again. */
import { assert, describe, it } from "vitest"
import { Gather, Raftian } from "../../../src/entries/games.ts"
import type { Script } from "../../../src/tools/simulation/faults/Script.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { A, at, B, C, E } from "./mutants/scenario.ts"

const clone = at(1_500, { kind: "cloned-dir", slot: C, side: [A, B], forMs: 3_000 })
const quit = (slot: number) => at(3_000, { kind: "quit", slot, downMs: 300 })

const scripts: Record<string, Script["faults"]> = {
  "each side has played": [clone],
  "the copy's side has changed its members": [clone, quit(A)],
  "the original's side has changed its members": [clone, quit(E)]
}

for (const game of [Gather, Raftian]) {
  describe(`${game.name} continues on every node, with the loss reported, after`, () => {
    for (const [name, faults] of Object.entries(scripts)) {
      it(name, () => {
        const { hadImpersonation, violation } = Simulation.run({
          ...Simulation.defaults,
          election: "raft",
          seed: 1n,
          game,
          durationMs: 5_500,
          script: { disks: "100ms", faults }
        })
        assert.isNull(violation)
        assert.isTrue(hadImpersonation)
      })
    }
  })
}
