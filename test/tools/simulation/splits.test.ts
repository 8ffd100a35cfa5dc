/** Without a quorum, a split may undo play. The mutants show that a later loss is still reported. */
import { assert, it, onTestFinished, vi } from "vitest"
import type { Script } from "../../../src/tools/simulation/faults/Script.ts"
import { Splits } from "../../../src/tools/simulation/oracles/Splits.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { tallyOf } from "../../layers/node/mesh/tally.ts"
import { A, at, B, crash, partition } from "./mutants/scenario.ts"
import { settings } from "./settings.ts"

/** Runs two nodes, one of which must lose play. Returns whether a loss of play from the given time is excused. */
const excusesAfter = (durationMs: number, faults: Script["faults"]): (atMs: number) => boolean => {
  const look = vi.spyOn(Splits.prototype, "look")
  onTestFinished(() => look.mockRestore())
  let isUndone = false
  const { violation } = Simulation.run(
    settings({
      game: tallyOf({ tickRate: 60 }),
      nodes: 2,
      mode: "safety",
      durationMs,
      script: { disks: "100ms", faults }
    }),
    { kept: 0, write: (line) => isUndone ||= line.includes("acknowledged play was undone") }
  )
  assert.isNull(violation)
  assert.isTrue(isUndone)
  return (atMs) => (look.mock.contexts[0] as Splits).since(atMs)
}

it("a partition excuses the play until it has healed, and no later play", () => {
  const isExcused = excusesAfter(3_500, [at(700, partition([A], 600))])
  assert.deepEqual([1_300, 3_000].map(isExcused), [true, false])
})

it("a journal that returns late excuses what the other node has played alone", () => {
  const isExcused = excusesAfter(7_500, [at(700, crash(A, 2_600)), at(3_200, crash(B, 2_600))])
  assert.deepEqual([5_700, 7_000].map(isExcused), [true, false])
})
