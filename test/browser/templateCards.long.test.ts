/** The `cards` template, in development and on three nodes. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { root } from "../process/commands.ts"
import { findChromium } from "./chromium.ts"
import { press } from "./tabs.ts"
import { pictures, templateApp, until } from "./templateApp.ts"
import { sitDown } from "./templatePages.ts"

describe.skipIf(findChromium() === null)("the cards template (skipped without Chromium)", () => {
  const { develop, first, start } = templateApp("cards")

  test("cards: npm run dev plays against bots", async () => {
    const { errors, page } = await develop()
    for (const count of [1, 2, 3]) {
      await press(page, "Add a bot")
      await page.locator(".roster li").nth(count).waitFor()
    }
    await press(page, "Ready")
    await page.locator(".hand").waitFor()
    await page.getByRole("textbox", { name: "Message" }).fill("Good luck!")
    await press(page, "Send")
    await press(page, "Draw a card")
    await page.locator(".moves", { hasText: /plays|claims/ }).waitFor()
    await page.locator(".hand .card:enabled").first().waitFor()
    await page.screenshot({ path: join(pictures, "docs/images/cards.png"), animations: "disabled" })
    assert.deepEqual(errors, [])
  })

  test("cards: both players keep their seat, hand and score, and a spectator can chat", async () => {
    const { ada, bo, failOver, last } = await start()
    const pages = [ada, bo]
    await Promise.all(pages.map((page) => page.locator(".roster li").nth(1).waitFor()))
    for (const page of pages) await press(page, "Ready")
    await ada.locator(".hand").waitFor()

    const { page: cleo } = await first.open(last.page)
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

    await bo.screenshot({ path: join(root, "test-results", "template-cards-phone.png"), animations: "disabled" })
    const before = await Promise.all(pages.map(shownOn))
    assert.deepEqual(before[0]!.hand.filter((card) => before[1]!.hand.includes(card)), [])
    await failOver(async () => {
      for (const [index, { hand, points, seat }] of before.entries()) {
        const now = await shownOn(pages[index]!)
        // The turn timer may have added a card meanwhile.
        const kept = now.hand.filter((card) => hand.includes(card))
        assert.deepEqual({ ...now, hand: kept }, { hand, points, seat })
        await pages[index]!.getByRole("textbox", { name: "Message" }).fill(`Still here at ${Date.now()}`)
        const text = await pages[index]!.getByRole("textbox", { name: "Message" }).inputValue()
        await press(pages[index]!, "Send")
        await pages[1 - index]!.getByText(text).waitFor()
      }
    })
  })
})
