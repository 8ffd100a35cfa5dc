/** Two Raft groups meet, and the member of the smaller one joins the larger. */
import { assert, it } from "vitest"
import { play } from "./mutants/play.ts"
import { A, at, partition, type Scenario } from "./mutants/scenario.ts"

it("a node that accepts its new group's epoch as a learner becomes a voter without further heal epochs", () => {
  const faults = [at(0, partition([A], 600))]
  const scenario: Scenario = { election: "raft", durationMs: 5_000, network: { latencyMs: 40 }, faults }
  const causes: Array<string> = []
  // In this variation, A accepts the epoch before it asks to be promoted.
  const finding = play(scenario, 5, (line) => causes.push(...line.match(/(?<=declaring epoch \d+ \()\w+/) ?? []))
  assert.isNull(finding)
  // Each change of voters is a handover: first B's promotion, then A's.
  assert.deepStrictEqual(causes, ["start", "start", "handover", "heal", "handover"])
})
