/** The templates that use the built-in page, each played in three tabs. */
import { strict as assert } from "node:assert"
import { join as path } from "node:path"
import { describe, test } from "vitest"
import { root } from "../process/commands.ts"
import { join, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { templateSites } from "./templateSites.ts"

describe.skipIf(findChromium() === null)("a template as a static site (skipped without Chromium)", () => {
  const threeTabs = templateSites("tick", "match", "committed")

  test.each(["tick", "match", "committed"])("%s draws its scene, and outlives its host", async (template) => {
    const { errors, pages: [ada, bo, cleo] } = await threeTabs(template)
    await join(bo, "Bo")
    await bo.locator("canvas").first().waitFor()
    if (template === "committed") await until(bo, ({ log }) => log?.voters === 3)
    const epoch = await known(bo, ({ epoch }) => epoch!)
    await ada.close()
    await join(cleo, "Cleo")
    await until(bo, ({ epoch, view }, before) => epoch! > before && Object.keys(view!.seats).length === 2, epoch)
    assert.equal(await bo.getByText(/Could not load the scene|could not be drawn/).count(), 0)
    await bo.screenshot({ path: path(root, `test-results/tabs/${template}.png`) })
    assert.deepEqual(errors(), [])
  })
})
