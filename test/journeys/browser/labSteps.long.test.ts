/** Every step of the tutorial shows what its text names, at each size. `TEST_PICTURES=DIR` saves screenshots. */
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import { chapters } from "../../showcase/lab/chapters.ts"
import { browsing, isDrawn } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { arrived, drawnTexts, startLab, watchCanvases } from "./labPage.ts"

const sizes = [{ width: 1366, height: 768 }, { width: 600, height: 360 }, { width: 360, height: 600 }]
const pictures = process.env["TEST_PICTURES"]

describe.skipIf(findChromium() === null)("the lab", () => {
  const { open } = browsing()

  it.each(chapters.filter(({ steps }) => steps.length > 0))("shows what $name names", async ({ name, steps }) => {
    const { errors, page } = await open(`${await startLab()}#chapter=${name}`, { reducedMotion: "reduce" })
    await watchCanvases(page)
    const missing: Array<string> = []
    for (const [at, { quotes }] of steps.entries()) {
      if (at > 0) await page.getByRole("button", { name: "Next", exact: true }).click()
      await arrived(page)
      for (const size of quotes.length === 0 ? [] : sizes) {
        await page.setViewportSize(size)
        // The diagram learns its width in one frame, and is drawn at its new height in the next.
        await isDrawn(page)
        await isDrawn(page)
        const shown = [...await drawnTexts(page), await page.locator(".states").innerText()].join("\n")
        const lacking = quotes.filter((quote) => !shown.includes(quote))
        missing.push(...lacking.map((quote) => `step ${at + 1} at ${size.width} px: ${quote}`))
        assert.isAtMost(await page.evaluate(() => document.documentElement.scrollWidth), size.width)
        if (pictures === undefined) continue
        await page.emulateMedia({ colorScheme: at % 2 === 0 ? "light" : "dark" })
        await page.locator(".reading > header").evaluate((head) => scrollBy(0, head.getBoundingClientRect().bottom))
        await isDrawn(page)
        await page.screenshot({ path: join(pictures, `lab-${name}-${at + 1}-${size.width}.png`) })
      }
    }
    assert.deepEqual([...missing, ...errors], [])
  })
})
