/** The lab in a browser, once through. */
import { assert, describe, it } from "vitest"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { arrived, saved, startLab } from "./labPage.ts"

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
})
