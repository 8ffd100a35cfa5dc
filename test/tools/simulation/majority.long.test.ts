/** Scripted runs that strain the majority protocol, with both of the options that select it. */
import { assert, describe, it, onTestFinished, vi } from "vitest"
import { Gather } from "../../../src/entries/games.ts"
import type { Script } from "../../../src/tools/simulation/faults/Script.ts"
import { UndoneOracle } from "../../../src/tools/simulation/oracles/Undone.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { idleTally } from "../../layers/node/mesh/tally.ts"
import { at, crash } from "./mutants/scenario.ts"

for (const mode of [{ quorum: true, preempt: false }, { election: "raft" }] as const) {
  const run = (nodes: number, durationMs: number, faults: Script["faults"]) =>
    Simulation.run({
      ...Simulation.defaults,
      ...mode,
      seed: 1n,
      game: Gather,
      nodes,
      durationMs,
      script: { disks: "100ms", faults }
    })

  describe("quorum" in mode ? "with a quorum" : "with Raft", () => {
    it("nothing is lost when the cluster grows during a split and an old member changes sides", () => {
      const { fired, violation } = run(7, 14_000, [
        at(2_500, { kind: "split", side: [0, 1], movers: [5], movesMs: [6_000], forMs: 9_000 }),
        at(4_000, { kind: "join", slot: 3 }),
        at(6_000, { kind: "join", slot: 4 })
      ])
      assert.isNull(violation)
      assert.strictEqual(fired.get("join"), 2)
    })

    it("play resumes after most disks have been full", () => {
      const faults = [1, 2].map((slot) => at(2_000, { kind: "full-disk", slot, forMs: 4_100 }))
      assert.isNull(run(3, 6_200, faults).violation)
    })

    it("the loss is reported when two copies of a node have each played with another member", () => {
      const { hadImpersonation, violation } = run(3, 9_000, [
        at(1_500, { kind: "cloned-dir", slot: 2, side: [0], forMs: 3_500 })
      ])
      assert.isNull(violation)
      assert.isTrue(hadImpersonation)
    })
  })
}

it.each(["tick", "committed"] as const)(
  "the loss is reported although no player sent anything while two copies hosted one epoch: %s",
  (ordering) => {
    const noticed = vi.spyOn(UndoneOracle.prototype, "noticed")
    onTestFinished(() => noticed.mockRestore())
    const { violation } = Simulation.run({
      ...Simulation.defaults,
      ...(ordering === "tick" ? { quorum: true } : { election: "raft" }),
      seed: 1n,
      mode: "safety",
      game: idleTally(ordering),
      nodes: 3,
      durationMs: 8_000,
      script: { disks: "100ms", faults: [at(1_500, { kind: "cloned-dir", slot: 2, side: [0], forMs: 3_000 })] }
    })
    assert.isNull(violation)
    const told = noticed.mock.calls.flatMap(([{ name }, notice]) => "lost" in notice ? name : [])
    // Either side may lose. Each of its nodes is told once, and nobody else.
    assert.oneOf(told.sort().join(), ["A2", "B2,C2"])
  }
)

it("a copy's side may elect a host that lacks what the original's side has shown", () => {
  const { hadImpersonation, violation } = Simulation.run({
    ...Simulation.defaults,
    quorum: true,
    seed: 1n,
    game: idleTally("tick"),
    nodes: 3,
    durationMs: 6_000,
    script: {
      disks: "100ms",
      faults: [
        at(1_500, { kind: "cloned-dir", slot: 2, side: [0], forMs: 4_000 }),
        at(3_000, crash(0, 300))
      ]
    }
  })
  assert.isNull(violation)
  assert.isTrue(hadImpersonation)
})
