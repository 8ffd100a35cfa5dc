/** Takes a seat on a template's page, and plays against bots until the match is well under way. */
import type { Page } from "playwright-core"
import { press } from "./tabs.ts"
import { until } from "./templateApp.ts"
import { healthOn, sitDown } from "./templatePages.ts"

export const againstBots = {
  arena: async (page: Page): Promise<void> => {
    await sitDown(page, "Ada")
    await page.locator("#scores .self").waitFor()
    await page.mouse.move(900, 300)
    await page.mouse.down()
    await page.locator("#scores li:not(.self) b", { hasText: /[3-9]\d/ }).first().waitFor()
  },
  cards: async (page: Page): Promise<void> => {
    await sitDown(page, "Ada")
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
  },
  duel: async (page: Page): Promise<void> => {
    await sitDown(page, "Ada")
    await press(page, "Hard bot")
    await until("the bot to hit", async () => await healthOn(page, 0) < 70)
  },
  swarm: async (page: Page): Promise<void> => {
    await sitDown(page, "Ada")
    await page.locator("#scores .self").waitFor()
    await page.mouse.move(900, 300)
    await page.locator("#scores li:not(.self) b", { hasText: /[5-9]\d|\d{3}/ }).first().waitFor()
  }
}
