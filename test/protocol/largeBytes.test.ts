/** The text forms of bytes, which a read of a large room goes through. */
import { assert, it } from "vitest"
import { toBase64 } from "../../src/protocol/Bytes.ts"
import { fromJson, toJson } from "../../src/protocol/PlainData.ts"

it.each([0, 1, 256, 12_287, 12_288, 12_289, 3_500_000])("%d bytes have their usual hex and base64", (length) => {
  const bytes = new Uint8Array(length).map((_, at) => at * 7)
  const json = toJson(bytes)
  assert.isTrue(json === `{"$bytes":"${Buffer.from(bytes).toString("hex")}"}`)
  assert.isTrue(Buffer.from(bytes).equals(fromJson(json) as Uint8Array))
  assert.isTrue(toBase64(bytes) === Buffer.from(bytes).toString("base64"))
})
