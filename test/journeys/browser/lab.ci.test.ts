/** The lab in a browser, once through. */
import { assert, describe, it } from "vitest"
import { browsing, comes } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { arrived, drawnTexts, saved, startLab, watchCanvases } from "./labPage.ts"

describe.skipIf(findChromium() === null)("the lab", () => {
  const { open } = browsing()

  it("waits for who wants no motion, is broken by keys, tells why, and shares the moment", async () => {
    const { errors, page } = await open(`${await startLab()}#scenario=nodes+3`, { reducedMotion: "reduce" })
    await arrived(page)
    await page.getByRole("button", { name: "Play" }).waitFor()
    for (const key of ["ArrowLeft", "k", "e"]) await page.keyboard.press(key).then(() => arrived(page))
    await page.getByRole("status").getByText("C is killed. B hosts in epoch 2.").waitFor()
    await page.getByRole("button", { name: "B hosts in epoch 2" }).click()
    assert.include(await page.locator(".story li").first().textContent(), "C is killed")
    await arrived(page)
    const { text } = await saved(page, "Trace")
    await page.getByText("Share this moment").click()
    await page.reload()
    await arrived(page)
    assert.isTrue((await saved(page, "Trace")).text === text)
    assert.isEmpty(errors)
  })

  it("marks a cut until it heals, draws a retry apart from the lost copies, and keeps the step in a reload", async () => {
    const { page } = await open(`${await startLab()}#chapter=discovery&step=5`, {
      reducedMotion: "reduce",
      viewport: { width: 1366, height: 768 }
    })
    await arrived(page)
    await watchCanvases(page)
    const next = async (...expected: ReadonlyArray<string>) => {
      await page.getByRole("button", { name: "Next" }).click()
      await comes(expected.join(), async () => new Set(await drawnTexts(page)).isSupersetOf(new Set(expected)))
    }
    await next("Network cut: C ↔ others")
    await next("heal", "announce ×2 (lost: network cut)", "announce")
    assert.notInclude((await drawnTexts(page)).join(), "Network cut")
    await page.reload()
    assert.equal(await page.locator(".guide nav span").textContent(), "7/7")
  })
})
