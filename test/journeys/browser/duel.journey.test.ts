/** The `duel` template on three nodes. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { press } from "./tabs.ts"
import { onThreeNodes, until } from "./templateApp.ts"
import { healthOn } from "./templatePages.ts"

describe.skipIf(findChromium() === null)("the duel template (skipped without Chromium)", () => {
  const browser = browsing()

  test("a player on a phone lands hits, and the damage outlives two nodes", async () => {
    const { ada, bo, failOver } = await onThreeNodes(browser, "duel")
    for (const page of [ada, bo]) await press(page, "Ready")
    const touch = await bo.context().newCDPSession(bo)
    const hold = async (name: string): Promise<void> => {
      await bo.getByRole("button", { name }).waitFor()
      const { height, width, x, y } = (await bo.getByRole("button", { name }).boundingBox())!
      const touchPoints = [{ x: x + width / 2, y: y + height / 2 }]
      await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints })
      await bo.waitForTimeout(300)
      await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] })
    }
    await ada.locator("#bars").waitFor()
    const side = (await ada.locator(".fighter b").allTextContents()).indexOf("Ada")
    let health = 100
    const hit = async (): Promise<void> => {
      assert.ok(await healthOn(ada, side) <= health)
      await until("Bo to hit", async () => {
        await hold(side === 0 ? "Left" : "Right")
        await hold("Quick")
        return await healthOn(ada, side) < health
      })
      health = await healthOn(ada, side)
    }
    await hit()
    await failOver(hit)
  })
})
