import { assert, it } from "vitest"
import { worldOf } from "../layers/hosting/checks/world.ts"
import { story } from "./ways.ts"

it.each(["peers", "runners", "tabs"] as const)("nodes validate and compare only what has changed (%s)", (way) => {
  const size = 1_500
  const { counts, gameWith, privateView } = worldOf("list", size)
  return story(way, gameWith({ tickRate: 30 }), null, async (running, world, logs) => {
    const ada = await running.join("Ada", { room: "a" })
    await running.join("Bo", { room: "a" })
    await world.sleep(2_000)
    counts.checks = 0
    await world.sleep(8_000)
    // Most of these are the audit, which reads a fixed amount of state in each second.
    assert.isBelow(counts.checks / (8 * 30), size / 10)
    await running.killHost("a")
    await world.sleep(4_000)
    assert.isAbove(ada.view.at(-1).id, size + 11 * 30)
    assert.deepEqual(ada.privateView, privateView({ things: ada.view }, ada.seat!))
    assert.isEmpty(logs.filter((line) => /diverged|differ/.test(line)))
  }, { limitMs: 60_000 })
})
