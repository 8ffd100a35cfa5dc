/** The templates that bring their own app, each played in three tabs. */
import { strict as assert } from "node:assert"
import { join as path } from "node:path"
import { describe, test } from "vitest"
import { root } from "../process/commands.ts"
import { findChromium } from "./chromium.ts"
import { press } from "./tabs.ts"
import { handOf, say, sitDown } from "./templatePages.ts"
import { templateSites } from "./templateSites.ts"

describe.skipIf(findChromium() === null)("a template as a static site (skipped without Chromium)", () => {
  const threeTabs = templateSites("cards", "arena")

  test("cards deals, and keeps each hand through a closed host and a reload", async () => {
    const { errors, pages: [ada, bo, cleo], pages } = await threeTabs("cards", sitDown)
    await ada.locator(".roster li").nth(2).waitFor()
    for (const page of pages) await press(page, "Ready")
    const hand = await handOf(bo)
    await press(ada, "Draw a card")
    await bo.locator(".moves", { hasText: "draws a card" }).waitFor()
    await bo.screenshot({ path: path(root, "test-results/tabs/cards.png") })
    await ada.close()
    await bo.reload()
    const later = await handOf(bo)
    assert.deepEqual(later.filter((card) => hand.includes(card)), hand)
    await say(bo, "Still here")
    await cleo.getByText("Bo Still here").waitFor()
    assert.deepEqual(errors(), [])
  })

  test("arena seats everyone, and outlives its host", async () => {
    const { errors, pages: [ada, bo, cleo] } = await threeTabs("arena")
    await sitDown(bo, "Bo")
    const host = (await cleo.locator("#status[data-state=connected]").textContent())!
    await bo.locator("#scores .self").waitFor()
    await bo.screenshot({ path: path(root, "test-results/tabs/arena.png") })
    await ada.close()
    await cleo.locator("#status[data-state=connected]", { hasNotText: host }).waitFor()
    await sitDown(cleo, "Cleo")
    await bo.locator("#scores li", { hasText: "Cleo" }).waitFor()
    assert.deepEqual(errors(), [])
  })
})
