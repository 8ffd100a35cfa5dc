/** A runner of an earlier release may still hold a lease, and stops if the registry's format is newer than its own. */
import { assert, it } from "vitest"
import { apply, empty } from "../../../src/core/cluster/Registry.ts"
import { peerIdOf } from "../../../src/layers/node/virtual/VirtualNode.ts"
import { formats } from "../../../src/protocol/StoredFormat.ts"

const join = (registry, rank) => {
  const applicant = {
    peerId: peerIdOf(rank),
    process: `${rank}`,
    name: "r",
    address: "10.0.0.1",
    port: rank,
    group: "v1-1"
  }
  return apply(registry, { _tag: "join", applicant, joined: registry.joined, atMs: 1 })
}

it("a successor keeps the registry's format until it joins", () => {
  const old = { ...join(empty, 1), format: 1 }
  const challenged = apply(old, { _tag: "challenge", whom: 1, isSuccessor: true })
  const expelled = apply(challenged, { _tag: "expel", whom: 1, challenged: challenged.version })
  assert.isEmpty(expelled.members)
  assert.deepEqual([challenged, expelled, join(expelled, 2)].map(({ format }) => format), [1, 1, formats.registry])
})
