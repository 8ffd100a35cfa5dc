import { assert, it } from "vitest"
import { Crowd } from "../../../src/core/tab/Crowd.ts"
import { LightLinks, type Situation } from "../../../src/core/tab/LightLinks.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"

const [silent, serving] = ["silent", "serving"] as [PeerId, PeerId]

/** The roll calls of one of thirty tabs, in the 20 s after it has dialled a replica that never links. */
const rollCalls = (links: Situation["links"], slackMs = 0) => {
  const crowd = new Crowd()
  crowd.count(30, true, slackMs, 0)
  const policy = new LightLinks(crowd, 0)
  const kept = new Set([silent, ...links.map(({ peerId }) => peerId)])
  return Array.from({ length: 200 }, (_, step) => 100 * step)
    .map((atMs) => ({ atMs, ...policy.next({ links, kept, isHeard: () => true, isInDoubt: true }, atMs) }))
    .filter(({ shouldSeek }) => shouldSeek)
}

it("a tab without a link asks for its replica once the crowd has had time to dial, and diagnoses later", () => {
  const [first, second, ...more] = rollCalls([])
  assert.deepInclude(first, { atMs: 2_600, stranded: [] })
  assert.deepInclude(second, { atMs: 11_400, stranded: [silent] })
  assert.isEmpty(more)
})

it("it waits longer on a site with slow devices, and for a spare", () => {
  assert.equal(rollCalls([], 2_000)[0]!.atMs, 10_300)
  assert.equal(rollCalls([{ peerId: serving, role: "replica" }])[0]!.atMs, 18_800)
})
