import { join } from "node:path"
import type { Page } from "playwright-core"

/** Takes a light and a dark screenshot, if `TEST_PICTURES` names a folder for them. */
export const picture = async (page: Page, name: string): Promise<void> => {
  const folder = process.env["TEST_PICTURES"]
  for (const colorScheme of folder === undefined ? [] : ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme })
    await page.screenshot({ path: join(folder!, `${name}-${colorScheme}.png`), fullPage: true })
  }
}
