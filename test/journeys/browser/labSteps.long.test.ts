/** Every step of the tutorial shows the subject of its text and of its answer, at each size. `TEST_PICTURES=DIR` saves screenshots. */
import { join } from "node:path"
import { assert, describe, it } from "vitest"
import { chapters } from "../../showcase/lab/chapters.ts"
import { browsing, isDrawn } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { arrived, partsInView, startLab, textsInView, watchCanvases } from "./labPage.ts"

const sizes = [
  { width: 1366, height: 768 },
  { width: 600, height: 360 },
  { width: 390, height: 664 },
  { width: 360, height: 560 }
]
const pictures = process.env["TEST_PICTURES"]

describe.skipIf(findChromium() === null)("the lab", () => {
  const { open } = browsing()

  it.each(chapters.filter(({ steps }) => steps.length > 0))("shows what $name names", async ({ name, steps }) => {
    const { errors, page } = await open(`${await startLab()}#chapter=${name}`, { reducedMotion: "reduce" })
    await watchCanvases(page)
    const missing: Array<string> = []
    for (const [at, { subjects }] of steps.entries()) {
      if (at > 0) await page.keyboard.press("PageDown")
      await page.locator(".guide nav span", { hasText: `${at + 1}/` }).waitFor()
      await arrived(page)
      await page.emulateMedia({ colorScheme: at % 2 === 0 ? "light" : "dark" })
      for (const [isAnswer, { parts, quotes }] of subjects.entries()) {
        if (isAnswer) await page.locator(".guide summary").click()
        for (const { height, width } of sizes) {
          await page.setViewportSize({ width, height })
          // The diagram learns its width in one frame, and is drawn at its new height in the next.
          await isDrawn(page)
          await isDrawn(page)
          const place = `${at + 1}${isAnswer ? "a" : ""}-${width}`
          const shown = [...await textsInView(page), ...await partsInView(page)].join("\n")
          const wanted = [...quotes, ...parts.map((part) => `<${part}>`)]
          missing.push(...wanted.filter((one) => !shown.includes(one)).map((one) => `${place}: ${one}`))
          assert.isAtMost(await page.evaluate(() => document.documentElement.scrollWidth), width)
          if (pictures !== undefined) {
            await page.screenshot({ path: join(pictures, `lab-${name}-${place}.png`) })
          }
        }
      }
    }
    assert.isEmpty(errors)
    assert.deepEqual(missing, [])
  })
})
