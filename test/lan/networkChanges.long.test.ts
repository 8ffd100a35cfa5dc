/** Five real nodes on a LAN of network namespaces, which splits and changes its addresses. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { relaxed, stopwatch } from "../process/machine.ts"
import { bench, benchWith, healedMax, longest, missing, playedMax } from "./bench.ts"

if (missing !== null) console.log(`The tests on a LAN of network namespaces are skipped. ${missing}`)

describe.skipIf(missing !== null)("on a LAN", () => {
  test("a split heals within 2 s, the larger side wins, and the smaller is notified", async () => {
    const watching = stopwatch()
    const found = await benchWith(relaxed(700), "--scenario", "split", "--scenario", "one-way", "--rounds", "2")
    assert.equal(found.get("split")!.counts.losersTold, 4)
    watching.within("healed", longest(found.get("split"), "healingMs"), healedMax)
    watching.within("healed one way", longest(found.get("one-way"), "healingMs"), healedMax)
  })

  test("a VPN, changing addresses and a late network exclude nobody", async () => {
    const watching = stopwatch()
    const scenarios = ["vpn", "readdress", "late-cable"]
    const found = await bench(...scenarios.flatMap((scenario) => ["--scenario", scenario]), "--rounds", "2")
    for (const scenario of scenarios) {
      assert.equal(found.get(scenario)!.counts.falseTakeovers, 0)
      assert.ok(found.get(scenario)!.inputs.checked > 0)
      watching.within(scenario, longest(found.get(scenario), "playedMs"), playedMax)
    }
  })

  test("with a quorum, a split rolls back nothing acknowledged on either side", async () => {
    const watching = stopwatch()
    const split = (await bench("--scenario", "split", "--rounds", "2", "--quorum")).get("split")!
    assert.ok(split.inputs.checked > 0)
    assert.deepEqual({ ...split.inputs, checked: 0 }, { checked: 0, lost: 0, doubled: 0, undone: 0, missed: 0 })
    assert.equal(split.counts.losersTold, 0)
    watching.within("healed", longest(split, "healingMs"), healedMax)
  })
})
