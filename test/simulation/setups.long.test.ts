/** Every way to run a cluster keeps its promises under random faults. `npm run soak` does this with fresh seeds. */
import { assert, it } from "vitest"
import { Gather, Pong, Raftian } from "../../src/games/index.ts"
import * as Simulation from "../../src/simulation/Simulation.ts"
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
  const preempt = index % 3 !== 0
  it(`${name} keep all promises${preempt ? "" : " without preemption"}`, () => {
    assert.isNull(Simulation.run(settings({ ...change, preempt, seed: preempt ? 31n : 32n })).violation)
  })
}

it("a match is played to its end, and another starts", () => {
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
