import { assert, describe, it } from "vitest"
import { pack, unpack } from "../../src/protocol/Msgpack.ts"
import { FrameError } from "../../src/protocol/PlainData.ts"

/** Each range of lengths crosses a point at which the header, the writer or the reader changes. */
const lengths = [8, 32, 51, 190, 201, 256].flatMap((edge) => Array.from({ length: 9 }, (_, below) => edge - below))
  .concat(70_000)

/** A MessagePack string with these bytes, whether or not they are valid. */
const stringOf = (content: Buffer): Buffer =>
  Buffer.concat([pack("x".repeat(content.length)).subarray(0, -content.length), content])

const invalid = {
  "a stray continuation byte": ["80", "bf80"],
  "a truncated sequence": ["c3", "e282", "f09f98", "eda0"],
  "an overlong form": ["c080", "c1bf", "e09fbf", "f08fbfbf"],
  "a code point beyond Unicode": ["f4908080", "f8908080", "ff"],
  "a pair written as two surrogates": ["eda0bdedb880"]
}

// The string is followed by 0x80, an empty record, which could pass for a continuation byte.
describe.each([
  ["value", (text: Uint8Array) => (unpack(Buffer.concat([Buffer.of(0x92), text, Buffer.of(0x80)])) as [string])[0]],
  [
    "key",
    (text: Uint8Array) => Object.keys(unpack(Buffer.concat([Buffer.of(0x81), text, Buffer.of(0x80)])) as object)[0]
  ]
])("a %s", (_, read) => {
  it.each(Object.entries(invalid))("of any length is refused for %s", (_, sequences) => {
    for (const padding of lengths.map((length) => "78".repeat(length))) {
      for (const hex of sequences.flatMap((sequence) => [padding + sequence, sequence + padding])) {
        assert.throws(() => read(stringOf(Buffer.from(hex, "hex"))), FrameError, "not valid UTF-8")
      }
    }
  })

  it("of any length keeps a leading byte order mark, and the characters at the edge of each width", () => {
    for (const first of "\ufeff\0\x7f\x80\u07ff\u0800\ud7ff\ue000\uffff\u{10000}\u{10ffff}") {
      for (const text of lengths.map((length) => first + "x".repeat(length))) assert.strictEqual(read(pack(text)), text)
    }
  })

  it("keeps lone surrogates only if it is short enough for a release to have written them", () => {
    for (const text of ["\ud800", "\udfff\ud800", "😀\udc00", "\ud800😀", "\udbff".repeat(50)]) {
      assert.strictEqual(read(pack(text)), text)
    }
    const surrogates = (count: number): Buffer => stringOf(Buffer.from("eda080".repeat(count), "hex"))
    assert.strictEqual(read(surrogates(63)), "\ud800".repeat(63))
    assert.throws(() => read(surrogates(64)), FrameError)
    assert.strictEqual(read(pack("\ud800".repeat(64))), "\ufffd".repeat(64))
  })
})
