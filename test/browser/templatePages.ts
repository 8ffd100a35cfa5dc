/** What a player does on the pages of the `cards` and `arena` templates. */
import type { Page } from "playwright-core"
import { press } from "./tabs.ts"

export const sitDown = async (page: Page, name: string): Promise<void> => {
  await page.getByRole("textbox", { name: "Your name" }).fill(name)
  await press(page, "Play")
}

export const say = async (page: Page, text: string): Promise<void> => {
  await page.getByRole("textbox", { name: "Message" }).fill(text)
  await press(page, "Send")
}

/** Waits for the deal, and returns the names of the player's cards. */
export const handOf = async (page: Page): Promise<ReadonlyArray<string | null>> => {
  await page.locator(".hand .card").first().waitFor()
  return page.locator(".hand .card").evaluateAll((cards) => cards.map(({ ariaLabel }) => ariaLabel))
}
