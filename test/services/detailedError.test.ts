/** Error messages. */
import { Cause } from "effect"
import { assert, describe, it } from "vitest"
import { SeatError } from "../../src/services/clients/GameClient.ts"
import { LinkError } from "../../src/services/PeerLinks.ts"

describe("an error", () => {
  it("has a message that says what happened and what to do, also when printed", () => {
    const detail = "Port 43234 is taken by another program. Choose another one."
    const error = new LinkError({ reason: "port", detail })
    assert.strictEqual(error.message, detail)
    assert.strictEqual(`${error}`, `LinkError: ${detail}`)
    assert.include(Cause.pretty(Cause.fail(error)), detail)
    assert.include(Cause.pretty(Cause.fail(new SeatError({ reason: "full" }))), "All seats in this room are taken.")
  })
})
