/** How addresses map to sources, and the quota of each. */
import { assert, describe, it } from "vitest"
import { Quota } from "../../src/core/network/admission/Quota.ts"
import { sourceOf, strangerOf } from "../../src/core/network/admission/Source.ts"
import { WaitingRoom } from "../../src/core/network/admission/WaitingRoom.ts"
import { fc } from "../setup/chance.ts"

describe("a source", () => {
  it("is an IPv4 address in any notation, or the /64 of an IPv6 address", () => {
    const same = (...all: ReadonlyArray<string>) => new Set(all.map((one) => JSON.stringify(sourceOf(one)))).size === 1
    assert.isTrue(same("10.1.2.3", "::ffff:10.1.2.3", "::ffff:a01:203", "0:0:0:0:0:ffff:10.1.2.3"))
    assert.isTrue(same("2001:db8::1", "2001:db8:0:0:ffff::", "2001:0DB8::2:3%eth0", "2001:db8:0:0:1:2:3:4"))
    assert.isFalse(same("2001:db8::1", "2001:db8:0:1::1"))
    assert.isFalse(same("10.1.2.3", "10.1.2.4"))
    assert.isFalse(same("::a01:203", "10.1.2.3"))
  })

  it("is this machine for any loopback address, unless all traffic comes from loopback", () => {
    for (const address of ["127.0.0.1", "127.9.8.7", "::ffff:127.0.0.1", "::ffff:7f00:1", "::1"]) {
      assert.isTrue(sourceOf(address).isHere, address)
      assert.isFalse(strangerOf(address).isHere, address)
    }
    for (const address of ["128.0.0.1", "::", "::2", "1::1", "", "unknown", "fe80::1%lo"]) {
      assert.isFalse(sourceOf(address).isHere, address)
    }
  })
})

const sources = ["10.0.0.1", "10.0.0.2", "fd00::1", "127.0.0.1"].map(sourceOf)

describe("a quota", () => {
  it("applies per source and in total, and reserves slots for this machine", async () => {
    await fc.assert(fc.property(fc.array(fc.tuple(fc.nat({ max: 3 }), fc.boolean()), { maxLength: 60 }), (steps) => {
      const quota = new Quota({ each: 2, strangers: 5, here: 3 })
      const held = [0, 0, 0, 0]
      for (const [who, comes] of steps) {
        const source = sources[who]!
        if (!comes) {
          if (held[who]! > 0) quota.giveBack(source)
          held[who] = Math.max(0, held[who]! - 1)
          continue
        }
        const strangers = held[0]! + held[1]! + held[2]!
        const may = who === 3 ? held[3]! < 3 : held[who]! < 2 && strangers < 5
        assert.strictEqual(quota.take(source), may)
        if (may) held[who]! += 1
        assert.strictEqual(quota.size, held.reduce((sum, count) => sum + count, 0))
      }
    }))
  })
})

describe("the pending connection pool", () => {
  it("evicts from the busiest source, and never for a newcomer of another kind", () => {
    const room = new WaitingRoom<string>({ each: 3, strangers: 5, here: 5 })
    const [mob, lone, other, here] = sources.map((source) => (guest: string) => room.enter(guest, source))
    assert.isNull(lone!("first of all"))
    for (const guest of ["a", "b", "c"]) assert.isNull(mob!(guest))
    assert.strictEqual(mob!("d"), "a", "its own share")
    assert.isNull(other!("x"))
    assert.strictEqual(other!("y"), "b", "that of who has most")
    for (const guest of ["1", "2", "3", "4", "5"]) assert.isNull(here!(guest))
    assert.strictEqual(here!("6"), "1")
    assert.strictEqual(room.size, 10)
    assert.isFalse(room.leave("a", sources[0]!), "not there any more")
    assert.isTrue(room.leave("first of all", sources[1]!))
    assert.strictEqual(room.size, 9)
  })
})
