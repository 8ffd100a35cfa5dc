import { assert, test } from "vitest"
import { between } from "../../../../src/tools/simulation/sharded/Partition.ts"
import type { Script } from "../../../../src/tools/simulation/sharded/Script.ts"
import * as ShardedSimulation from "../../../../src/tools/simulation/sharded/ShardedSimulation.ts"
import { play, type Scenario } from "./play.ts"
import { scenarios } from "./scenarios.ts"

test.each(Object.keys(scenarios) as Array<Scenario>)("%s", (name) => assert.isNull(play(name, 0)))

test.each(["wipe", "replace"] as const)("%s: a voter loses its disk during a cut, and nothing is lost", (kind) => {
  const script: Script = {
    isRaft: true,
    startsMs: [0, 0, 0],
    rooms: 4,
    journalSync: "ack",
    faults: [
      { kind, runner: 0, atMs: 5_000, forMs: 1_000 },
      { kind: "cut", directions: between(1, [2]), atMs: 5_000, forMs: 6_000 }
    ],
    // The majority then needs the new disk.
    partition: { directions: between(1, [0, 2, 3]), outside: [1] },
    settlesWithinMs: 15_000
  }
  assert.isNull(ShardedSimulation.runScript(1, script).finding)
})
