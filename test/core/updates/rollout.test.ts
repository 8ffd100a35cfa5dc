import { assert, test } from "vitest"
import { mayUndo, target } from "../../../src/core/replication/updates/Rollout.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"

/** "2b" is version 2 with fingerprint b, and "1a!" has --undo-version 2. */
const rulesOf = (name: string) => ({ version: Number(name[0]), oldest: 1, fingerprint: name[1]! })

const situationOf = (inForce: string, nodes: string, voters: number | null) => ({
  inForce: rulesOf(inForce),
  reachable: nodes.split(" ").map((name, at) => ({
    peerId: `${at}` as PeerId,
    rules: rulesOf(name),
    undoes: name[2] ? 2 : 0
  })),
  voters,
  mayClose: true
})

test.each<[string, string, string, number | null, string | null]>([
  ["a canary changes nothing", "1a", "2a 1a 1a", 3, "1a"],
  ["nor does it while a server is down", "1a", "2a 1a", 3, "1a"],
  ["nor when it is alone", "1a", "2a", 3, null],
  ["a majority changes the version", "1a", "1a 2a 2a", 3, "2a"],
  ["a majority changes the code", "1a", "1a 1b 1b", 3, "1b"],
  ["two different canaries change nothing", "1a", "2a 3a 1a", 3, "1a"],
  ["without the rules in force, the highest version runs", "1a", "2a 3a", 3, "3a"],
  ["a majority does not replace a newer version", "2a", "1a 1a 2a", 3, "2a"],
  ["without a majority, the last old node plays on", "1a", "2a 2a 1a", null, "1a"],
  ["an older version serves the other rooms once the newer one is gone", "2a", "1a 1a", 3, "1a"],
  ["but not without a majority of the voters", "2a", "1a", 3, null]
])("%s", (_, inForce, nodes, voters, expected) => {
  assert.deepEqual(target(situationOf(inForce, nodes, voters)), expected && rulesOf(expected))
})

test("a node that can run the closed rooms takes over, even from a majority", () => {
  assert.deepEqual(target({ ...situationOf("1a", "1a 1a 2a", 3), closedVersion: 2 }), rulesOf("2a"))
})

test.each<[string, string, string, boolean]>([
  ["starting the old version everywhere undoes nothing", "2a", "1a 1a 1a", false],
  ["the operator's request does", "2a", "1a 1a!", true],
  ["but not while the version is reachable", "2a", "1a! 1a! 2a", false],
  ["and not for a later version", "3a", "1a! 1a! 1a!", false]
])("%s", (_, inForce, nodes, isUndone) => {
  const situation = { ...situationOf(inForce, nodes, 3), mayClose: false }
  assert.deepEqual(
    [mayUndo(situation, situation.inForce.version), target(situation)?.version === 1],
    [isUndone, isUndone]
  )
})
