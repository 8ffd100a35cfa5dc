import { Schema } from "effect"
import { assert, test } from "vitest"
import * as BotProfiles from "../../src/core/host/BotProfiles.ts"
import { PeerId, Profile } from "../../src/protocol/Ids.ts"

const node = (n: number): PeerId => PeerId.make(`${n.toString(16).padStart(8, "0")}-0000-4000-8000-000000000000`)

/** A node's bots, given the profiles already in use. */
const bots = (id: PeerId, count: number, beside: ReadonlyArray<Profile> = []): ReadonlyArray<Profile> => {
  const profiles: Array<Profile> = []
  for (let i = 0; i < count; i++) profiles.push(BotProfiles.choose(id, [...beside, ...profiles]))
  return profiles
}

test("bots that can see each other get different names and colours, on one node or several", () => {
  for (let n = 0; n < 200; n++) {
    const own = bots(node(n), 8)
    const all = [...own, ...bots(node(n + 1000), 8, own)]
    assert.equal(new Set(all.map((profile) => profile.name)).size, 16)
    assert.equal(new Set(all.map((profile) => profile.color)).size, 16)
    assert.isTrue(all.every(Schema.is(Profile)))
  }
})

test("the first bots of unconnected nodes rarely share a name", () => {
  const names = Array.from({ length: 640 }, (_, n) => BotProfiles.choose(node(n * 7919), []).name)
  const most = Math.max(...Array.from(new Set(names), (name) => names.filter((one) => one === name).length))
  // A uniform spread over 64 names would give 10.
  assert.isBelow(most, 30)
  assert.isAbove(new Set(names).size, 55)
})

test("bots still get a name and colour when those run out", () => {
  assert.isTrue(bots(node(1), 100).every(Schema.is(Profile)))
})
