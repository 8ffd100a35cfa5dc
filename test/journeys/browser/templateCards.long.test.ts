/** The `cards` template on three nodes. */
import { strict as assert } from "node:assert"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { press } from "./tabs.ts"
import { onThreeNodes, until } from "./templateApp.ts"
import { sitDown } from "./templatePages.ts"

describe.skipIf(findChromium() === null)("the cards template (skipped without Chromium)", () => {
  const browser = browsing()

  test("both players keep their seat, hand and score, and a spectator can chat", async () => {
    const { ada, bo, failOver, last } = await onThreeNodes(browser, "cards")
    const pages = [ada, bo]
    await Promise.all(pages.map((page) => page.locator(".roster li").nth(1).waitFor()))
    for (const page of pages) await press(page, "Ready")
    await ada.locator(".hand").waitFor()

    const { page: cleo } = await browser.open(last.page)
    await sitDown(cleo, "Cleo")
    await cleo.locator(".watching").waitFor()
    await cleo.getByRole("textbox", { name: "Message" }).fill("No bluffing, you two")
    await press(cleo, "Send")
    await bo.getByText("Cleo No bluffing, you two").waitFor()
    assert.equal(await cleo.locator(".hand").count(), 0)
    await cleo.close()

    /** Plays the first card, face down if it does not fit. Draws instead of bluffing with the last one. */
    const move = async (page: Page): Promise<void> => {
      const cards = page.locator(".hand .card:enabled")
      const [count, fitting] = [await cards.count(), page.locator(".hand .fits")]
      if (count === 0) return
      const fits = await fitting.count() > 0
      if (count === 1 && !fits) return press(page, "Draw a card")
      await (fits ? fitting : cards).first().click({ position: { x: 10, y: 20 } })
      if (await page.locator(".suit").count() > 0) await press(page, "♥")
    }
    const shownOn = async (page: Page) => ({
      seat: await page.locator(".player.self").getAttribute("data-seat"),
      hand: await page.locator(".hand .card").evaluateAll((cards) => cards.map(({ ariaLabel }) => ariaLabel)),
      points: (await page.locator(".points").allTextContents()).map(Number)
    })
    await until("a hand to be won", async () => {
      for (const page of pages) await move(page)
      return (await shownOn(ada)).points.some((points) => points > 0)
    })
    for (const page of pages) await page.locator(".player.turn").waitFor()

    const before = await Promise.all(pages.map(shownOn))
    assert.deepEqual(before[0]!.hand.filter((card) => before[1]!.hand.includes(card)), [])
    await failOver(async () => {
      for (const [index, shown] of before.entries()) {
        assert.deepEqual(await shownOn(pages[index]!), shown)
        await pages[index]!.getByRole("textbox", { name: "Message" }).fill(`Still here at ${Date.now()}`)
        const text = await pages[index]!.getByRole("textbox", { name: "Message" }).inputValue()
        await press(pages[index]!, "Send")
        await pages[1 - index]!.getByText(text).waitFor()
      }
    })
  })
})
