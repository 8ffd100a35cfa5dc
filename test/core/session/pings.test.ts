/** When a client pings. */
import { assert, describe, it } from "vitest"
import { Pings } from "../../../src/core/client/session/Pings.ts"
import { Inputs } from "../../../src/protocol/Session.ts"

const inputs = Inputs.make({ epoch: 1 as never, inputs: [[1 as never, {}]] })

describe("a client's pings", () => {
  it("travel with the first input of each period, and alone in a period without inputs", () => {
    const pings = new Pings()
    assert.deepStrictEqual([pings.withInputs(inputs, 100).at, pings.withInputs(inputs, 200).at], [100, undefined])
    assert.isNull(pings.periodic(1_000))
    assert.deepStrictEqual(pings.periodic(2_000), { _tag: "ping", at: 2_000, answer: "later" })
    assert.strictEqual(pings.withInputs(inputs, 2_100).at, 2_100)
  })

  it("fill only the silences between other messages in a match", () => {
    const pings = new Pings()
    pings.withInputs(inputs, 0)
    assert.deepStrictEqual([89, 90, 100, 180].map((nowMs) => pings.keepAlive(nowMs, 90)?.answer), [
      undefined,
      "never",
      undefined,
      "never"
    ])
  })
})
