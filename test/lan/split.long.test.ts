/**
 * Five real nodes on a LAN of network namespaces, with one killed host and one cut cable. Only guarantees that hold at
 * any speed are asserted; times are just reported.
 */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { relaxed, stopwatch } from "../process/machine.ts"
import { Run } from "../process/nodes.ts"
import { benchWith, healedMax, interrupted, killedMax, longest, median, missing } from "./bench.ts"

if (missing !== null) console.log(`The tests on a LAN of network namespaces are skipped. ${missing}`)

describe.skipIf(missing !== null)("on a LAN", () => {
  test("hosts are replaced and a split heals, with nothing lost and the losing side notified", async () => {
    const watching = stopwatch()
    const found = await benchWith(relaxed(1_500), "--scenario", "kill", "--scenario", "split", "--rounds", "1")
    for (const scenario of ["kill", "split"]) assert.ok(found.get(scenario)!.inputs.checked > 0)
    assert.equal(found.get("split")!.counts.losersTold, 2)
    watching.within("killed", median(found.get("kill"), "interregnumMs"), killedMax)
    watching.within("healed", longest(found.get("split"), "healingMs"), healedMax)
  })

  test("nothing is left behind after SIGHUP", () => interrupted("SIGHUP"))
})

describe("without network namespaces", () => {
  test("hostless bench lan reports what is missing", async () => {
    // If the tools are installed, hide them.
    const run = new Run(["bench", "lan"], { PATH: "/nowhere" })
    assert.equal((await run.end()).code, 1)
    assert.match(run.stderr, /root|iproute2|iptables/)
  })
})
