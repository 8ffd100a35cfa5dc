/** Every step of the tutorial shows what its text names, at each size. `TEST_PICTURES=DIR` saves screenshots. */
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import { chapters } from "../../showcase/lab/chapters.ts"
import { browsing, isDrawn } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { arrived, startLab, textsInView, watchCanvases } from "./labPage.ts"

const sizes = [{ width: 1366, height: 768 }, { width: 600, height: 360 }, { width: 360, height: 600 }]
const pictures = process.env["TEST_PICTURES"]

describe.skipIf(findChromium() === null)("the lab", () => {
  const { open } = browsing()

  it.each(chapters.filter(({ steps }) => steps.length > 0))("shows what $name names", async ({ name, steps }) => {
    const lab = await startLab()
    const missing: Array<string> = []
    await Promise.all(sizes.map(async (viewport) => {
      const { width } = viewport
      const { errors, page } = await open(`${lab}#chapter=${name}`, { reducedMotion: "reduce", viewport })
      await watchCanvases(page)
      for (const [at, { quotes }] of steps.entries()) {
        if (at > 0) await page.keyboard.press("PageDown")
        await page.locator(".guide nav span", { hasText: `${at + 1}/` }).waitFor()
        await arrived(page)
        if (quotes.length === 0) continue
        await page.emulateMedia({ colorScheme: at % 2 === 0 ? "light" : "dark" })
        // The diagram learns its width in one frame, and is drawn at its new height in the next.
        await isDrawn(page)
        await isDrawn(page)
        const shown = (await textsInView(page)).join("\n")
        missing.push(
          ...quotes.filter((one) => !shown.includes(one)).map((one) => `step ${at + 1}, ${width} px: ${one}`)
        )
        assert.isAtMost(await page.evaluate(() => document.documentElement.scrollWidth), width)
        if (pictures !== undefined) {
          await page.screenshot({ path: join(pictures, `lab-${name}-${at + 1}-${width}.png`) })
        }
      }
      missing.push(...errors)
    }))
    assert.deepEqual(missing, [])
  })
})
