/** The `duel` template, in development and on three nodes. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { root } from "../process/commands.ts"
import { findChromium } from "./chromium.ts"
import { picture, press } from "./tabs.ts"
import { pictures, templateApp, until } from "./templateApp.ts"

/** The health of the fighter on this side, in per cent. */
const healthOn = (page: Page, side: number): Promise<number> =>
  page.locator(".fighter").nth(side).evaluate((bar) => parseFloat(bar.style.getPropertyValue("--health")))

describe.skipIf(findChromium() === null)("the duel template (skipped without Chromium)", () => {
  const { develop, start } = templateApp("duel")

  test("duel: npm run dev plays a match and a rematch against a bot, with sound", async () => {
    const { errors, page } = await develop()
    await page.evaluate(() => {
      const { start } = AudioScheduledSourceNode.prototype
      AudioScheduledSourceNode.prototype.start = function() {
        document.body.dataset["sounded"] = ""
        start.call(this)
      }
    })
    await picture(page, "duel-lobby")
    await press(page, "Hard bot")
    await until("the bot to hit", async () => await healthOn(page, 0) < 70)
    await page.screenshot({ path: join(pictures, "docs/images/duel.png") })
    await page.locator("body[data-sounded]").waitFor({ state: "attached" })
    await page.getByText("Network").click()
    await page.getByText(/ticks predicted \d+\s*corrections\/s \d+/).waitFor()
    await page.getByRole("heading", { name: /wins$/ }).waitFor()
    await press(page, "Rematch")
    await page.getByText("Round 1").waitFor()
    assert.deepEqual(errors, [])
  })

  test("duel: a player on a phone lands hits, and the damage outlives two nodes", async () => {
    const { ada, bo, failOver } = await start()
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
    await bo.screenshot({ path: join(root, "test-results", "template-duel-phone.png") })
    await failOver(hit)
  })
})
