/** What the simulator does once the faults are over, and when it considers a cluster settled. */
import { Effect } from "effect"
import { assert, it } from "vitest"
import { Liveness } from "../../../src/tools/simulation/Liveness.ts"
import type { Known } from "../../../src/tools/simulation/oracles/Known.ts"
import type { Oracles } from "../../../src/tools/simulation/oracles/Oracles.ts"
import type { SimulatedCluster } from "../../../src/tools/simulation/SimulatedCluster.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { reignOf, rules } from "../../core/logs.ts"
import { tallyOf } from "../../layers/node/mesh/tally.ts"
import { play } from "./mutants/play.ts"
import { A, at, B, C, forever } from "./mutants/scenario.ts"
import { settings } from "./settings.ts"
import { knownOf, standingIn, stateAfter } from "./staged.ts"

/** Checks hand-made nodes that never change, and returns the findings. */
const demand = (all: ReadonlyArray<Known>, change: object, recovered = () => {}): string => {
  const cluster = {
    cables: { lateMs: 0, roundTripMs: 0 },
    game: rules,
    nodes: () => all.map(({ node }) => node),
    missing: () => [],
    ended: [],
    ...change
  } as unknown as SimulatedCluster
  const oracles = { alive: () => all, unheard: () => [], recovered } as unknown as Oracles
  const findings: Array<string> = []
  VirtualTime.runSync(
    VirtualTime.clock.pipe(
      Effect.flatMap((time) => new Liveness(cluster, oracles, time, (_, detail) => findings.push(detail)).demand())
    )
  )
  return findings.join()
}

it("a node that is still shutting down when the faults end is restarted", () => {
  const faults = [at(599, { kind: "quit", slot: B, downMs: forever })]
  assert.isNull(play({ nodes: 2, mode: "liveness", durationMs: 600, faults }, 0))
})

it("a game with one tick per second settles after two copies of a node have played", () => {
  const { violation } = Simulation.run(settings({
    game: tallyOf({ tickRate: 1 }),
    players: 2,
    quorum: true,
    durationMs: 2_500,
    script: { disks: "100ms", faults: [at(1_000, { kind: "cloned-dir", slot: C, side: [A], forMs: forever })] }
  }))
  assert.isNull(violation)
})

it("a Raft cluster has not settled while a node is still a learner", () => {
  const all = (["host", "peer", "peer"] as const).map((role, index) =>
    knownOf(
      index + 1,
      { standing: standingIn(role, reignOf(1)), state: stateAfter() },
      { listensLongerMs: 0, slow: [] }
    )
  )
  const options = { election: "raft", settings: { preempt: false }, game: rules }
  assert.match(demand(all, { options, playing: () => [] }), /node 1 has not made node 3 a voter$/)
})

it("the simulated operator stops as many nodes as a recovery needs, and restarts them", () => {
  const steps: Array<string> = []
  // Five of six members are up. A recovery applies only without a majority, so with three.
  const recover = () => steps.length === 2
  const all = [1, 2, 3, 4, 5].map((n) =>
    knownOf(
      n,
      { standing: standingIn(n === 1 ? "host" : "peer", reignOf(1)) },
      { listensLongerMs: 0, forgot: () => n >= 4, recover }
    )
  )
  demand(all, {
    hasWiped: true,
    options: { settings: { quorum: true } },
    crash: (slot: number) => steps.push(`stop ${slot}`),
    bringBack: (slot: number) => steps.push(`start ${slot}`)
  }, () => steps.push("recover"))
  assert.deepStrictEqual(steps, ["stop 4", "stop 5", "recover", "start 4", "start 5"])
})
