import { assert, test } from "vitest"
import { target } from "../../../src/core/updates/Rollout.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"

/** "2b" is version 2 with fingerprint b, and "1a!" has been taken back from version 2. */
const rulesOf = (name: string) => ({ version: Number(name[0]), oldest: 1, fingerprint: name[1]! })

test.each<[string, string, string, number | null, string | null]>([
  ["a canary changes nothing", "1a", "2a 1a 1a", 3, "1a"],
  ["nor does it while a server is down", "1a", "2a 1a", 3, "1a"],
  ["nor when it is alone", "1a", "2a", 3, null],
  ["a majority changes the version", "1a", "1a 2a 2a", 3, "2a"],
  ["a majority changes the code", "1a", "1a 1b 1b", 3, "1b"],
  ["two different canaries change nothing", "1a", "2a 3a 1a", 3, "1a"],
  ["without the rules in force, the highest version runs", "1a", "2a 3a", 3, "3a"],
  ["a majority does not undo a version", "2a", "1a 1a 2a", 3, "2a"],
  ["nor does it if the third server is down", "2a", "1a 1a", 3, null],
  ["unless the operator says so", "2a", "1a 1a!", 3, "1a"],
  ["all voters undo it", "2a", "1a 1a 1a", 3, "1a"],
  ["without a majority, the last old node plays on", "1a", "2a 2a 1a", null, "1a"],
  ["an outdated node that is left over undoes nothing", "2a", "1a", null, null],
  ["one that was taken back does", "2a", "1a!", null, "1a"],
  ["but not a later version", "3a", "1a!", null, null]
])("%s", (_, inForce, nodes, voters, expected) => {
  const reachable = nodes.split(" ").map((name, at) => ({
    peerId: `${at}` as PeerId,
    rules: rulesOf(name),
    undoes: name[2] ? 2 : 0
  }))
  const situation = { inForce: rulesOf(inForce), reachable, voters, isComplete: reachable.length === voters }
  assert.deepEqual(target(situation), expected && rulesOf(expected))
})
