/** The `arena` template on three nodes. */
import { strict as assert } from "node:assert"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { onThreeNodes, until } from "./templateApp.ts"

describe.skipIf(findChromium() === null)("the arena template (skipped without Chromium)", () => {
  const browser = browsing()

  test("both players keep their seat and score", async () => {
    const { ada, bo, failOver, last } = await onThreeNodes(browser, "arena")
    const pages = [ada, bo]
    const shownOn = async (page: Page) => ({
      seat: Number(await page.locator("#scores .self").getAttribute("data-seat")),
      gems: Number(await page.locator("#scores .self b").textContent())
    })
    const touch = await bo.context().newCDPSession(bo)
    const directions = [["ArrowLeft", -1, 0], ["ArrowUp", 0, -1], ["ArrowRight", 1, 0], ["ArrowDown", 0, 1]] as const
    let turns = 0
    /** Both fly a part of a square: Ada with the keyboard, and Bo with a finger. */
    const fly = async (): Promise<void> => {
      const [key, dx, dy] = directions[Math.floor(turns++ / 3) % 4]!
      await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: 100, y: 600 }] })
      await touch.send("Input.dispatchTouchEvent", {
        type: "touchMove",
        touchPoints: [{ x: 100 + 40 * dx, y: 600 + 40 * dy }]
      })
      await ada.keyboard.press(key, { delay: 500 })
      await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] })
    }
    await until("both to collect a gem", async () => {
      await fly()
      return (await Promise.all(pages.map(shownOn))).every(({ gems }) => gems > 2)
    })

    const before = await Promise.all(pages.map(shownOn))
    await failOver(async () => {
      const inputsOf = async () => (await last.status()).players.map(({ lastInput }) => lastInput)
      const inputs = await inputsOf()
      await until("both players' inputs to be applied", async () => {
        await fly()
        return (await inputsOf()).every((number, index) => number > inputs[index]!)
      })
      for (const [index, { gems, seat }] of before.entries()) {
        const now = await shownOn(pages[index]!)
        assert.equal(now.seat, seat)
        // Nobody fires, so a score can only grow.
        assert.ok(now.gems >= gems, `${gems} gems became ${now.gems}`)
      }
    })
  })
})
