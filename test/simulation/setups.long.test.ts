/** Every way to run a cluster keeps its promises under random faults. `.ci/simulate.js` does this with fresh seeds. */
import { assert, it } from "vitest"
import { Gather, Pong, Raftian } from "../../src/games/index.ts"
import * as Simulation from "../../src/simulation/Simulation.ts"
import { settings } from "./settings.ts"

type Setup = readonly [name: string, change: Partial<Simulation.Settings>, seeds: ReadonlyArray<bigint>]

/** Three servers and four thin clients. */
const cluster = { players: 4, transport: "udp" } as const

const setups: ReadonlyArray<Setup> = [
  ...(["safety", "liveness"] as const).flatMap((mode): ReadonlyArray<Setup> => [
    ...[2, 3, 5, 9].flatMap((nodes): ReadonlyArray<Setup> => [
      [`${nodes} nodes in ${mode} mode`, { nodes, mode }, [31n, 32n]],
      [`${nodes} nodes with a quorum in ${mode} mode`, { nodes, mode, quorum: true }, [31n, 32n]]
    ]),
    ...[2, 3, 5].map((nodes): Setup => [
      `${nodes} nodes with Raft in ${mode} mode`,
      { nodes, mode, election: "raft" },
      [31n, 32n]
    ]),
    [`rooms that Raft commits in ${mode} mode`, { game: Raftian, mode }, [3n, 4n, 5n, 6n]]
  ]),
  ...[Gather, Pong].flatMap((game): ReadonlyArray<Setup> => [
    [`thin clients that play ${game.name}`, { ...cluster, game }, [31n, 32n, 33n]],
    [`thin clients that play ${game.name} with a quorum`, { ...cluster, game, quorum: true }, [31n, 32n, 33n]]
  ]),
  ["nodes that use UDP", { transport: "udp" }, [31n, 32n, 33n]]
]

const runs = setups.flatMap(([name, change, seeds]) => seeds.map((seed) => ({ name, change, seed })))

for (const { change, name, seed } of runs) {
  it(`${name} keep all promises (seed ${seed})`, () => {
    assert.isNull(Simulation.run(settings({ ...change, preempt: seed !== 32n, seed })).violation)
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
