import { assert, describe, it } from "vitest"
import { encodeBody } from "../../src/protocol/Frame.ts"
import { countMax } from "../../src/protocol/Ids.ts"
import { type Ack, encodeView, forSubscription, readFromNode } from "../../src/protocol/ViewBits.ts"
import { fc } from "../setup/chance.ts"

const seats = fc.integer({ min: 1, max: 9_999 })
const count = fc.oneof(fc.nat(300), fc.maxSafeNat().map((value) => value % (countMax + 1)))

describe("views as standalone bodies", () => {
  it("round-trip, each with its subscription", () =>
    fc.assert(fc.property(
      fc.record({ epoch: count, number: count, bits: fc.uint8Array() }),
      fc.option(fc.nat()),
      fc.integer({ min: 1, max: 0xffff_ffff }),
      fc.oneof(fc.constantFrom("same" as const, null), fc.record({ seat: seats, at: fc.tuple(count, count) })),
      ({ bits, epoch, number }, back, subscription, said) => {
        const ack = said as Ack
        const base = back === null || back === 0 || back > number ? null : number - back
        const body = forSubscription(encodeView({ epoch, number, base, bits }), subscription, ack)
        assert.deepStrictEqual(readFromNode(body), { _tag: "view", subscription, ack, epoch, number, base, bits })
      }
    )))

  it("add only a few bytes to their payload", () => {
    const body = forSubscription(encodeView({ epoch: 7, number: 3_000, base: 2_999, bits: new Uint8Array(16) }), 2)
    assert.lengthOf(body, 1 + 1 + 1 + 1 + 2 + 1 + 16)
  })

  it("are rejected if truncated or if a counter is out of range", () =>
    fc.assert(fc.property(fc.uint8Array({ maxLength: 40 }), (rest) => {
      const read = readFromNode(Uint8Array.of(8, ...rest))
      if (read === null) return
      assert.strictEqual(read._tag, "view")
      if (read._tag !== "view") return
      assert.isTrue(read.number <= countMax && read.epoch <= countMax && read.subscription <= countMax)
      assert.isTrue(read.base === null || (read.base >= 0 && read.base < read.number))
    })))

  it("leave all other messages unchanged", () => {
    const body = forSubscription(encodeBody({ _tag: "refused", reason: "ended", detail: "" }, "msgpack"), 9)
    assert.deepStrictEqual(readFromNode(body), { _tag: "refused", subscription: 9, reason: "ended", detail: "" })
    assert.isNull(readFromNode(new Uint8Array(0)))
  })
})
