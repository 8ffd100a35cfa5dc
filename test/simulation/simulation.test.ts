/** Simulations of whole clusters: determinism, every kind of fault, and the shrinking of findings. */
import { assert, describe, it } from "vitest"
import { Gather, Pong, Raftian } from "../../src/games/index.ts"
import { type FaultKind, faultKinds } from "../../src/simulation/faults/Fault.ts"
import * as Shrinker from "../../src/simulation/Shrinker.ts"
import * as Simulation from "../../src/simulation/Simulation.ts"
import * as TimeSpaceDiagram from "../../src/simulation/TimeSpaceDiagram.ts"
import { often, rarely } from "../setup/often.ts"
import { divergent } from "./divergent.ts"

const settings = (change: Partial<Simulation.Settings> = {}): Simulation.Settings => ({
  ...Simulation.defaults,
  seed: 1n,
  nodes: 3,
  durationMs: often(5_000, 10_000),
  game: Gather,
  ...change
})

/** Three servers and four thin clients. */
const cluster = { players: 4, transport: "udp" } as const

const linesOf = (given: Simulation.Settings): ReadonlyArray<string> => {
  const lines: Array<string> = []
  Simulation.run(given, { kept: 0, write: (line) => void lines.push(line) })
  return lines
}

describe("a simulation", () => {
  it("is identical for the same seed, and different for another", () => {
    const [first, again, other] = [settings(), settings(), settings({ seed: 2n })].map(linesOf)
    assert.isAbove(first!.length, 1_000)
    assert.deepStrictEqual(again, first)
    assert.notDeepEqual(other, first)
  })

  it("of a private cluster is encrypted, and identical for the same seed", () => {
    const [first, again] = [1, 2].map(() =>
      linesOf(settings({ private: true, nodes: 3, durationMs: 1_500, mode: "safety" }))
    )
    assert.deepStrictEqual(again, first)
    const frames = first!.filter((line) => line.includes("  frame "))
    assert.isAbove(frames.length, 20)
    assert.isEmpty(frames.filter((line) => !line.endsWith("encrypted bytes)")))
  })

  it("has the same fingerprint each time", () => {
    const silent = Simulation.run(settings())
    assert.strictEqual(Simulation.run(settings()).fingerprint, silent.fingerprint)
  })

  rarely(() => {
    it("injects every requested kind of fault", () => {
      const missing = new Set(faultKinds)
      // A planned fault may have no effect, for example because its target is down.
      for (let seed = 3n; missing.size > 0 && seed < 8n; seed++) {
        const { fired, violation } = Simulation.run(
          settings({ every: true, durationMs: 40_000, nodes: 4, seed })
        )
        assert.isNull(violation, `seed ${seed}`)
        for (const kind of fired.keys()) missing.delete(kind)
      }
      assert.deepStrictEqual([...missing], [])
    })
  })

  for (const kind of faultKinds) {
    it(`keeps all promises under ${kind}`, () => {
      const { fired, violation } = Simulation.run(settings({ kinds: [kind], every: true, seed: 7n }))
      assert.isNull(violation)
      assert.isAbove(fired.get(kind) ?? 0, 0)
    })
  }

  for (const nodes of often([2, 5], [2, 3, 5, 9])) {
    for (const mode of ["safety", "liveness"] as const) {
      for (const quorum of [false, true]) {
        const name = `keeps all promises of ${nodes} nodes in ${mode} mode${quorum ? " with a quorum" : ""}`
        it(name, () => {
          for (const seed of often([quorum ? 31n : 32n], [31n, 32n])) {
            const { violation } = Simulation.run(settings({ nodes, mode, quorum, preempt: seed === 31n, seed }))
            assert.isNull(violation, `seed ${seed}`)
          }
        })
      }
    }
  }

  for (const nodes of often([3], [2, 3, 5])) {
    for (const mode of ["safety", "liveness"] as const) {
      it(`keeps all promises of ${nodes} nodes whose hosts are elected by Raft, in ${mode} mode`, () => {
        for (const seed of often([31n], [31n, 32n])) {
          const { violation } = Simulation.run(settings({ nodes, mode, election: "raft", seed }))
          assert.isNull(violation, `seed ${seed}`)
        }
      })
    }
  }

  for (const game of [Gather, Pong]) {
    for (const quorum of [false, true]) {
      const name = `keeps all promises of servers and thin clients that play ${game.name}${
        quorum ? " with a quorum" : ""
      }`
      it(name, () => {
        for (const seed of often([31n], [31n, 32n, 33n])) {
          const { violation } = Simulation.run(settings({ ...cluster, game, quorum, seed }))
          assert.isNull(violation, `seed ${seed}`)
        }
      })
    }
  }

  for (const mode of ["safety", "liveness"] as const) {
    it(`keeps all promises of rooms that Raft commits, in ${mode} mode`, () => {
      for (const seed of often([3n], [3n, 4n, 5n, 6n])) {
        const { violation } = Simulation.run(settings({ game: Raftian, nodes: 3, mode, seed }))
        assert.isNull(violation, `seed ${seed}`)
      }
    })
  }

  it("keeps all promises of nodes that use UDP", () => {
    for (const seed of often([31n], [31n, 32n, 33n])) {
      assert.isNull(Simulation.run(settings({ transport: "udp", seed })).violation, `seed ${seed}`)
    }
  })

  rarely(() => {
    it("plays a match to its end and starts another", () => {
      const room = { ...Pong.match!.defaults, seats: 4, points: 1 }
      const stages: Array<string> = []
      const write = (line: string): void => {
        // Read from the cluster's own messages, because views are bit-packed.
        const stage = /"stage":"(\w+)"/.exec(line)?.[1] ?? stages.at(-1)
        if (stage !== undefined && stage !== stages.at(-1)) stages.push(stage)
      }
      const given = settings({ ...cluster, game: Pong, room, kinds: [], every: true, durationMs: 20_000 })
      assert.isNull(Simulation.run(given, { kept: 0, write }).violation)
      assert.match(stages.join(), /lobby,.*countdown,playing,.*countdown,playing/)
    })
  })

  it("injects only the selected faults", () => {
    const { plan } = Simulation.run(settings())
    const some = plan.filter(({ index }) => index % 2 === 0)
    const only = some.map(({ index }) => index)
    assert.deepStrictEqual(Simulation.run(settings({ only })).plan, some)
  })
})

describe("a finding", () => {
  const kinds: ReadonlyArray<FaultKind> = ["crash", "clock-step", "duplication", "latency"]
  const broken = settings({ game: divergent(), kinds, every: true, durationMs: 20_000, mode: "safety" })

  it("names the promise, and shrinks to the faults that are needed", () => {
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
