/** "Watch again" in the templates' dev servers. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { phoneSize, tvSize } from "./partyTemplate.ts"
import { picture } from "./picture.ts"
import { press } from "./tabs.ts"
import { handOf, sitDown } from "./templatePages.ts"
import { edit, installTemplate, serveProject } from "./templateProject.ts"

/** Opens the replay, and pauses it at this share of its length. */
const watch = async (page: Page, share: number): Promise<void> => {
  await press(page, "Watch again")
  await press(page, "Pause")
  const slider = page.getByRole("slider", { name: "Position" })
  await slider.fill(String(Math.round(share * Number(await slider.getAttribute("max")))))
}

describe.skipIf(findChromium() === null)("replays in the templates (skipped without Chromium)", () => {
  const { open } = browsing({ webgl: false })

  const seated = async (project: string) => {
    const url = await serveProject(project)
    const tabs = {
      desktop: await open(url, { viewport: tvSize }),
      phone: await open(url, { viewport: phoneSize, hasTouch: true, isMobile: true })
    }
    for (const [name, { page }] of Object.entries(tabs)) await sitDown(page, name === "phone" ? "Bo" : "Ada")
    return tabs
  }

  test("cards shows each player the hand that they held", async () => {
    const project = await installTemplate("cards")
    edit(
      join(project, "game.ts"),
      "      drawOne(state, ctx.seat, ctx)\n",
      "$&      if (state.log.length > 3) return ctx.end({ winner: ctx.seat })\n"
    )
    const tabs = await seated(project)
    const pages = Object.values(tabs).map(({ page }) => page)
    for (const page of pages) await page.locator(".roster li").nth(1).waitFor()
    for (const page of pages) await press(page, "Ready")
    const dealt = await Promise.all(pages.map(handOf))
    for (const page of [...pages, ...pages]) {
      await page.waitForTimeout(1_500)
      await press(page, "Draw a card")
    }
    for (const [at, [name, { errors, page }]] of Object.entries(tabs).entries()) {
      await watch(page, 0)
      await page.waitForFunction(`document.querySelectorAll(".hand .card").length === ${dealt[at]!.length}`)
      assert.deepEqual(await handOf(page), dealt[at])
      const { width, x } = (await page.locator(".hand .card").last().boundingBox())!
      assert.ok(x + width <= page.viewportSize()!.width, "the hand fits the screen")
      await picture(page, `cards-${name}`)
      await press(page, "Play")
      await page.locator(".hand .card").nth(dealt[at]!.length + 1).waitFor()
      await press(page, "Close")
      await page.getByRole("button", { name: "Ready" }).waitFor()
      await picture(page, `cards-over-${name}`)
      assert.deepEqual(errors, [])
    }
  })

  test("duel shows the fight, and the players can then fight again", async () => {
    const project = await installTemplate("duel")
    edit(join(project, "game.ts"), "ctx.after(rules.roundMs, \"endRound\")", "$&; ctx.after(8_000, \"win\" as never)")
    edit(join(project, "game.ts"), "timers: {", "$& win: (_state, ctx) => ctx.end({ winner: ctx.players[0].seat }),")
    const tabs = await seated(project)
    const pages = Object.values(tabs).map(({ page }) => page)
    for (const page of pages) await page.locator("#ready").click()
    for (const [name, { page }] of Object.entries(tabs)) {
      await page.getByRole("button", { name: "Watch again" }).waitFor()
      await picture(page, `duel-over-${name}`)
      await watch(page, 0.3)
      await page.locator("#menu").waitFor({ state: "hidden" })
      await page.waitForTimeout(1_000)
      const early = await page.getByRole("timer").textContent()
      await picture(page, `duel-${name}`)
      await press(page, "Play")
      await page.waitForFunction(`Number(document.querySelector("#clock").textContent) < ${early}`)
    }
    await press(tabs.desktop.page, "Close")
    await press(tabs.phone.page, "Close")
    for (const page of pages) await page.locator("#ready").click()
    for (const page of pages) await page.getByRole("button", { name: "Watch again" }).waitFor({ state: "hidden" })
    assert.deepEqual([...tabs.desktop.errors, ...tabs.phone.errors], [])
  })
})
