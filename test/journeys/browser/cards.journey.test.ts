/** The `cards` template as a static site: three tabs link over WebRTC, and keep the match in IndexedDB. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { findChromium } from "./chromium.ts"
import { installScripted } from "./scriptedTemplates.ts"
import { entered, press, type Tab } from "./tabs.ts"
import { handOf, say, sitDown } from "./templatePages.ts"
import { inThreeTabs } from "./templateSites.ts"

describe.skipIf(findChromium() === null)("the cards template between tabs (skipped without Chromium)", () => {
  test("keeps each hand through a closed host, a reload, and the closing of all tabs", async () => {
    const { errors, link, open, pages: [ada, bo, cleo], pages } = await inThreeTabs(
      await installScripted("cards"),
      sitDown
    )
    await ada.locator(".roster li").nth(2).waitFor()
    for (const page of pages) await press(page, "Ready")
    const dealt = await handOf(ada)
    await press(ada, "Draw a card")
    await bo.locator(".moves", { hasText: "draws a card" }).waitFor()
    await ada.locator(".hand .card").nth(dealt.length).waitFor()
    const hands = await Promise.all(pages.map(handOf))
    await ada.close()
    await bo.reload()
    assert.deepEqual(await handOf(bo), hands[1])
    await say(bo, "Still here")
    await cleo.getByText("Bo Still here").waitFor()

    await bo.close()
    await cleo.close()
    // Tabs that close together wait for each other, so everybody returns.
    const back: Array<Tab> = []
    for (const name of ["Cleo", "Bo", "Ada"]) {
      back.push(await open(link))
      await sitDown(back.at(-1)!.page, name)
    }
    for (const { page } of back) {
      await entered(page)
      await page.getByText("Bo Still here").waitFor()
    }
    assert.deepEqual(new Set(await Promise.all(back.map(({ page }) => handOf(page)))), new Set(hands))
    assert.deepEqual([...errors(), ...back.flatMap((tab) => tab.errors)], [])
  })
})
