import { assert, it } from "vitest"
import { FrameError } from "../../src/protocol/Frame.ts"
import { pack, unpack } from "../../src/protocol/Msgpack.ts"
import { MsgpackWriter } from "../../src/protocol/MsgpackWriter.ts"
import { FastCheck } from "../setup/chance.ts"
import "../setup/chance.ts"
import { ReleasedWriter } from "./ReleasedWriter.ts"

const released = new ReleasedWriter()
const writer = new MsgpackWriter()
const agrees = (value: unknown) => assert.isTrue(Buffer.from(released.write(value)).equals(writer.write(value)))

it("writes the bytes of released versions at the edge of every width", () => {
  for (const edge of [0, 4, 5, 7, 8, 15, 16, 31, 32, 53, 63].map((bits) => 2 ** bits)) {
    for (const size of [edge - 1, edge, edge + 1]) {
      for (const value of [size, -size, size + 0.5, BigInt(size), -BigInt(size)]) agrees(value)
      if (size > 70_000) continue
      agrees(Array.from({ length: size }, (_, at) => at))
      agrees(Object.fromEntries(Array.from({ length: size }, (_, at) => [`k${at}`, null])))
      agrees([new Uint8Array(size).fill(7), "x".repeat(size)])
    }
  }
  for (let length = 0; length < 90; length++) {
    for (const unit of ["a", "\x7f", "\x80", "\u07ff", "\u0800", "\uffff", "😀", "\u{10ffff}", "\ud800", "\udc00"]) {
      agrees(unit.repeat(length))
    }
  }
  agrees([NaN, Infinity, -Infinity, -0, undefined, new Map([[1, 2]]), Uint16Array.of(1, 2, 3).subarray(1)])
})

it("writes the bytes of released versions for any value, wherever its buffer has to grow", () => {
  const text = FastCheck.string16bits({ maxLength: 70, size: "max" })
  const any = FastCheck.anything({ key: text, withBigInt: true, withTypedArray: true, withUnicodeString: true })
  FastCheck.assert(FastCheck.property(FastCheck.nat(150), text, any, (padding, ...values) => {
    const value = [new Uint8Array(1_900 + padding), ...values]
    assert.deepStrictEqual(pack(value), released.write(value))
  }))
})

it("lets no function, cycle or date through", () => {
  const cycle: Array<unknown> = []
  cycle.push(cycle)
  assert.throws(() => writer.write({ f: () => {} }), "Cannot encode a function.")
  assert.throws(() => writer.write([Symbol()]), "Cannot encode a symbol.")
  assert.throws(() => writer.write(cycle), "contains itself")
  assert.throws(() => unpack(pack({ at: new Date(0) })), FrameError)
})
