/** The `cards` template as a static site: three tabs link over WebRTC, and keep the match in IndexedDB. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { findChromium } from "./chromium.ts"
import { installScripted } from "./scriptedTemplates.ts"
import { entered, press } from "./tabs.ts"
import { handOf, say, sitDown } from "./templatePages.ts"
import { inThreeTabs } from "./templateSites.ts"

describe.skipIf(findChromium() === null)("the cards template between tabs (skipped without Chromium)", () => {
  test("keeps a hand through a closed host, a reload, and the closing of all tabs", async () => {
    const { errors, link, open, pages: [ada, bo, cleo], pages } = await inThreeTabs(
      await installScripted("cards"),
      sitDown
    )
    await ada.locator(".roster li").nth(2).waitFor()
    for (const page of pages) await press(page, "Ready")
    const hand = await handOf(bo)
    await press(ada, "Draw a card")
    await bo.locator(".moves", { hasText: "draws a card" }).waitFor()
    await ada.close()
    await bo.reload()
    assert.deepEqual(await handOf(bo), hand)
    await say(bo, "Still here")
    await cleo.getByText("Bo Still here").waitFor()

    const last = await handOf(cleo)
    await bo.close()
    await say(cleo, "Last one out")
    await cleo.getByText("Cleo Last one out").waitFor()
    await cleo.close()
    const back = await open(link)
    await sitDown(back.page, "Cleo")
    await entered(back.page)
    await back.page.getByText("Cleo Last one out").waitFor()
    assert.deepEqual(await handOf(back.page), last)
    assert.deepEqual([...errors(), ...back.errors], [])
  })
})
