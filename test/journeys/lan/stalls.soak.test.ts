/** Five real nodes on a LAN of network namespaces, with packet loss and stalls. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { bench, missing } from "./bench.ts"

if (missing !== null) console.log(`The tests on a LAN of network namespaces are skipped. ${missing}`)

describe.skipIf(missing !== null)("on a LAN", () => {
  test("the host is not declared dead during a minute of packet loss and stalls", async () => {
    const [stalls] = (await bench("--scenario", "stalls", "--minutes", "1")).values()
    assert.equal(stalls!.counts.falseTakeovers, 0)
    assert.ok(stalls!.inputs.checked > 0)
  })
})
