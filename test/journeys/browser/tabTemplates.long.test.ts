/** Templates as static sites, each played in three tabs. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { join, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { type AppTemplate, installScripted } from "./scriptedTemplates.ts"
import { sitDown } from "./templatePages.ts"
import { installTemplate, makeCommitted } from "./templateProject.ts"
import { inThreeTabs } from "./templateSites.ts"

describe.skipIf(findChromium() === null)("a template as a static site (skipped without Chromium)", () => {
  const orderings = soaked(["committed"], ["tick", "committed"])

  test.each(orderings)("a scene is drawn, and outlives its host (%s)", async (ordering) => {
    const project = await installTemplate("tick")
    if (ordering === "committed") makeCommitted(project)
    const { errors, pages: [ada, bo, cleo] } = await inThreeTabs(project)
    await join(bo, "Bo")
    await bo.locator("canvas").first().waitFor()
    if (ordering === "committed") await until(bo, ({ log }) => log?.voters === 3)
    const epoch = await known(bo, ({ epoch }) => epoch!)
    await ada.close()
    await join(cleo, "Cleo")
    await until(bo, ({ epoch, view }, before) => epoch! > before && Object.keys(view!.seats).length === 2, epoch)
    assert.equal(await bo.getByText(/Could not load the scene|could not be drawn/).count(), 0)
    assert.deepEqual(errors(), [])
  })

  const templates = soaked<ReadonlyArray<AppTemplate>>(["swarm"], ["arena", "swarm"])

  test.each(templates)("%s seats everyone, and outlives its host", async (template) => {
    const { errors, pages: [ada, bo, cleo] } = await inThreeTabs(await installScripted(template))
    await sitDown(bo, "Bo")
    const host = (await cleo.locator("#status[data-state=connected]").textContent())!
    await bo.locator("#scores .self").waitFor()
    await ada.close()
    await cleo.locator("#status[data-state=connected]", { hasNotText: host }).waitFor()
    await sitDown(cleo, "Cleo")
    await bo.locator("#scores li", { hasText: "Cleo" }).waitFor()
    assert.deepEqual(errors(), [])
  })
})
