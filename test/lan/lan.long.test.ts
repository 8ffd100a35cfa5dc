/** Five real nodes on a LAN of network namespaces, with repeated host and cable faults. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { stopwatch } from "../process/machine.ts"
import { bench, healedMax, interrupted, killedMax, longest, median, missing, silentMax } from "./bench.ts"

if (missing !== null) console.log(`The tests on a LAN of network namespaces are skipped. ${missing}`)

describe.skipIf(missing !== null)("on a LAN", () => {
  test("hosts that are killed, stopped or unplugged are replaced, and nothing is lost", async () => {
    const watching = stopwatch()
    const found = await bench("--scenario", "kill", "--scenario", "silent", "--scenario", "power", "--rounds", "2")
    for (const scenario of ["kill", "silent", "power"]) assert.ok(found.get(scenario)!.inputs.checked > 0)
    watching.within("killed", median(found.get("kill"), "interregnumMs"), killedMax)
    watching.within("silent", median(found.get("silent"), "interregnumMs"), silentMax)
    watching.within("unplugged", median(found.get("power"), "interregnumMs"), silentMax)
  })

  test("a follower's loose cable changes nothing for the others", async () => {
    const watching = stopwatch()
    const flapping = (await bench("--scenario", "flapping", "--rounds", "5")).get("flapping")!
    assert.equal(flapping.counts.falseTakeovers, 0)
    assert.ok(flapping.inputs.checked > 0)
    watching.within("healed", longest(flapping, "healingMs"), healedMax)
  })

  test("nothing is left behind after SIGINT", () => interrupted("SIGINT"))
})
