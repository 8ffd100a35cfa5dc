/** Five real nodes on a LAN of network namespaces, with host faults, splits and changing addresses. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { relaxed, stopwatch } from "../process/machine.ts"
import { Run } from "../process/nodes.ts"
import { bench, benchWith, healedMax, interrupted, longest, missing, playedMax } from "./bench.ts"

if (missing !== null) console.log(`The tests on a LAN of network namespaces are skipped. ${missing}`)

const rounds = soaked(1, 3)

describe.skipIf(missing !== null)("on a LAN", () => {
  test("hosts that are killed, stopped or unplugged are replaced, and nothing is lost", async () => {
    const found = await bench(
      "--scenario",
      "kill",
      "--scenario",
      "silent",
      "--scenario",
      "power",
      "--rounds",
      `${rounds}`
    )
    for (const scenario of ["kill", "silent", "power"]) assert.ok(found.get(scenario)!.inputs.checked > 0)
  })

  test("a follower's loose cable changes nothing for the others", async () => {
    const watching = stopwatch()
    const flapping = (await bench("--scenario", "flapping", "--rounds", "5")).get("flapping")!
    assert.equal(flapping.counts.falseTakeovers, 0)
    assert.ok(flapping.inputs.checked > 0)
    watching.within("healed", longest(flapping, "healingMs"), healedMax)
  })

  test("a split heals within 2 s, the larger side wins, and the smaller is notified", async () => {
    const watching = stopwatch()
    const found = await benchWith(relaxed(700), "--scenario", "split", "--scenario", "one-way", "--rounds", `${rounds}`)
    assert.equal(found.get("split")!.counts.losersTold, 2 * rounds)
    watching.within("healed", longest(found.get("split"), "healingMs"), healedMax)
    watching.within("healed one way", longest(found.get("one-way"), "healingMs"), healedMax)
  })

  test("a VPN, changing addresses and a late network exclude nobody", async () => {
    const watching = stopwatch()
    const scenarios = ["vpn", "readdress", "late-cable"]
    const found = await bench(...scenarios.flatMap((scenario) => ["--scenario", scenario]), "--rounds", `${rounds}`)
    for (const scenario of scenarios) {
      assert.equal(found.get(scenario)!.counts.falseTakeovers, 0)
      assert.ok(found.get(scenario)!.inputs.checked > 0)
      watching.within(scenario, longest(found.get(scenario), "playedMs"), playedMax)
    }
  })

  test("with a quorum, a split rolls back nothing acknowledged on either side", async () => {
    const watching = stopwatch()
    const split = (await bench("--scenario", "split", "--rounds", `${rounds}`, "--quorum")).get("split")!
    assert.ok(split.inputs.checked > 0)
    assert.deepEqual({ ...split.inputs, checked: 0 }, { checked: 0, lost: 0, doubled: 0, undone: 0, missed: 0 })
    assert.equal(split.counts.losersTold, 0)
    watching.within("healed", longest(split, "healingMs"), healedMax)
  })

  test.each(["SIGINT", "SIGHUP"] as const)("nothing is left behind after %s", (signal) => interrupted(signal))
})

describe("without network namespaces", () => {
  test("hostless bench lan reports what is missing", async () => {
    // If the tools are installed, hide them.
    const run = new Run(["bench", "lan"], { PATH: "/nowhere" })
    assert.equal((await run.end()).code, 1)
    assert.match(run.stderr, /root|iproute2|iptables/)
  })
})
