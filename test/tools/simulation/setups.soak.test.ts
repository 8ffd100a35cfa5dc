/** Every way to run a cluster keeps its promises under random faults. */
import { assert, it } from "vitest"
import { Gather, Pong, Raftian } from "../../../src/entries/games.ts"
import * as Simulation from "../../../src/tools/simulation/Simulation.ts"
import { testSeed } from "../../setup/chance.ts"
import { settings } from "./settings.ts"

type Setup = readonly [name: string, change: Partial<Simulation.Settings>]

/** Three servers and four thin clients. */
const cluster = { players: 4, transport: "udp" } as const

const setups: ReadonlyArray<Setup> = [
  ...(["safety", "liveness"] as const).flatMap((mode): ReadonlyArray<Setup> => [
    ...[2, 3, 5, 9].flatMap((nodes): ReadonlyArray<Setup> => [
      [`${nodes} nodes in ${mode} mode`, { nodes, mode }],
      [`${nodes} nodes with a quorum in ${mode} mode`, { nodes, mode, quorum: true }]
    ]),
    ...[2, 3, 5].map((nodes): Setup => [
      `${nodes} nodes with Raft in ${mode} mode`,
      { nodes, mode, election: "raft" }
    ]),
    [`rooms that Raft commits in ${mode} mode`, { game: Raftian, mode }]
  ]),
  ...[Gather, Pong].flatMap((game): ReadonlyArray<Setup> => [
    [`thin clients that play ${game.name}`, { ...cluster, game }],
    [`thin clients that play ${game.name} with a quorum`, { ...cluster, game, quorum: true }]
  ]),
  ["nodes that use UDP", { transport: "udp" }]
]

for (const [index, [name, change]] of setups.entries()) {
  const preempt = (index + testSeed) % 3 !== 0
  it(`${name} keep all promises${preempt ? "" : " without preemption"}`, () => {
    assert.isNull(Simulation.run(settings({ ...change, preempt, seed: BigInt(testSeed) })).violation)
  })
}
