import { encode, ExtData } from "@msgpack/msgpack"
import { assert, it } from "vitest"
import { fieldOf } from "../../src/protocol/MsgpackField.ts"

const nested = (depth: number): unknown => depth === 0 ? 0 : [{ in: nested(depth - 1) }]
const lengths = [0, 1, 2, 4, 8, 15, 16, 31, 32, 255, 256, 65_536]
const recordOf = (length: number) => Object.fromEntries(Array.from({ length }, (_, at) => [`k${at}`, at]))

/** Every type of MessagePack, in each of its widths. */
const values: ReadonlyArray<unknown> = [
  null,
  true,
  false,
  0.5,
  ...[1, 200, 60_000, 2 ** 31, 2 ** 40].flatMap((number) => [number, -number]),
  -100,
  ...lengths.flatMap((length) => [
    "x".repeat(length),
    new Uint8Array(length).fill(0xde),
    new ExtData(7, new Uint8Array(length).fill(0xde)),
    Array.from({ length }, () => "room"),
    recordOf(length)
  ]),
  nested(200),
  JSON.parse(`{ "__proto__": { "room": "other" } }`)
]

it("finds a field after a value of any type", () => {
  for (const forceFloat32 of [false, true]) {
    for (const before of values) {
      const bytes = encode({ before, state: { before, room: "main", after: 1 } }, { maxDepth: 500, forceFloat32 })
      assert.strictEqual(fieldOf(bytes, ["state", "room"]), "main")
    }
  }
  for (const length of lengths) assert.strictEqual(fieldOf(encode({ ...recordOf(length), room: 7 }), ["room"]), 7)
})

it("finds nothing if a key is missing or a value is not a record", () => {
  for (const state of [{ rooms: "main" }, ["room", "main"], "room", null]) {
    assert.isUndefined(fieldOf(encode({ state, room: "main" }), ["state", "room"]))
  }
})

it("throws if the bytes end before the field does", () => {
  const bytes = encode({ before: [1, "two", [3]], room: "main" })
  for (let length = 0; length < bytes.length; length++) assert.throws(() => fieldOf(bytes.slice(0, length), ["room"]))
})
