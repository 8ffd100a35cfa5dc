/** Simulations of whole clusters: determinism, the choice of faults, and the shrinking of findings. */
import { assert, describe, it } from "vitest"
import type { FaultKind } from "../../../src/tools/simulation/faults/Fault.ts"
import * as Shrinker from "../../../src/tools/simulation/Shrinker.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import * as TimeSpaceDiagram from "../../../src/tools/simulation/TimeSpaceDiagram.ts"
import { slow } from "../../setup/slow.ts"
import { soaked } from "../../setup/soak.ts"
import { divergent } from "./divergent.ts"
import { settings } from "./settings.ts"

const durationMs = soaked(3_000, 10_000)

const linesOf = (given: Simulation.Settings): ReadonlyArray<string> => {
  const lines: Array<string> = []
  Simulation.run(given, { kept: 0, write: (line) => void lines.push(line) })
  return lines
}

describe("a simulation", () => {
  it("is identical for the same seed, and different for another", () => {
    const [first, again, other] = [1n, 1n, 2n].map((seed) => linesOf(settings({ seed, durationMs })))
    assert.isAbove(first!.length, 1_000)
    assert.deepStrictEqual(again, first)
    assert.notDeepEqual(other, first)
  })

  slow(it)("of a private cluster is encrypted, and identical for the same seed", () => {
    const [first, again] = [1, 2].map(() =>
      linesOf(settings({ private: true, nodes: 3, durationMs: 1_500, mode: "safety" }))
    )
    assert.deepStrictEqual(again, first)
    const frames = first!.filter((line) => line.includes("  frame "))
    assert.isAbove(frames.length, 20)
    assert.isEmpty(frames.filter((line) => !line.endsWith("encrypted bytes)")))
  })

  slow(it)("has the same fingerprint each time", () => {
    assert.strictEqual(Simulation.run(settings()).fingerprint, Simulation.run(settings()).fingerprint)
  })

  slow(it)("injects only the selected faults", () => {
    const { plan } = Simulation.run(settings())
    const some = plan.filter(({ index }) => index % 2 === 0)
    const only = some.map(({ index }) => index)
    assert.deepStrictEqual(Simulation.run(settings({ only })).plan, some)
  })
})

describe("a finding", () => {
  const kinds: ReadonlyArray<FaultKind> = ["crash", "clock-step", "duplication", "latency"]
  const broken = settings({ game: divergent(), kinds, every: true, durationMs: 20_000, mode: "safety" })

  slow(it)("names the promise, and shrinks to the faults that are needed", () => {
    const outcome = Simulation.run(broken)
    assert.strictEqual(outcome.violation?.promise, "4")
    const { needed, runs } = Shrinker.shrink(broken, outcome, 60)
    assert.isAtMost(runs, 60)
    // The states diverge only after a player has gone away.
    assert.lengthOf(needed, 1)
    assert.strictEqual(needed[0]!.fault.kind, "crash")
    const again = Simulation.run({ ...broken, only: needed.map(({ index }) => index) })
    assert.strictEqual(again.violation?.promise, "4")
  })

  it("is drawn as a diagram of its last messages", () => {
    const { trace } = Simulation.run(broken, { kept: 5_000, write: null })
    const diagram = TimeSpaceDiagram.draw(trace.entries(), 40).split("\n")
    assert.isAtMost(diagram.length, 41)
    assert.match(diagram[0]!, /^( +[A-C]\d+){2,3} *$/)
    assert.isTrue(diagram.some((line) => /○─*▶|◀─*○/.test(line)), diagram.join("\n"))
  })
})
