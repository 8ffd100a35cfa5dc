// @duration 200 s
/** Every template as a user gets it, built into a static site by the installed package and played in three tabs. */
import { strict as assert } from "node:assert"
import { symlinkSync } from "node:fs"
import { join as path } from "node:path"
import type { Page } from "playwright-core"
import { beforeAll, describe, test } from "vitest"
import { complete, quietly, root, sharedDirectory } from "../process/commands.ts"
import { node, program } from "../process/nodes.ts"
import { join, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { configure, entered, press, serveStatic, startBrowser, startGame, type Tab, timeouts } from "./tabs.ts"

const names = ["Ada", "Bo", "Cleo"]

describe.skipIf(findChromium() === null)("a template as a static site (skipped without Chromium)", () => {
  const directory = sharedDirectory()

  beforeAll(async () => {
    for (const template of ["cards", "arena", "tick", "match", "committed"]) {
      await complete(directory, node, program, "new", template, "--template", template)
      const project = path(directory, template)
      // Projects with the same dependencies share one installation. That of `tick` has no Vite.
      const like = { arena: "cards", match: "tick", committed: "tick" }[template]
      if (like === undefined) await complete(project, "npm", ...quietly)
      else symlinkSync(path(directory, like, "node_modules"), path(project, "node_modules"))
    }
  }, 600_000)

  /** `greet` fills in the form that an app shows before it connects. */
  const threeTabs = async (template: string, greet = async (_page: Page, _name: string): Promise<void> => {}) => {
    await complete(path(directory, template), "npm", "run", "build:web")
    const site = path(directory, template, "dist-web")
    configure(site, { timeouts })
    const open = await startBrowser()
    const tabs: Array<Tab> = []
    let link = await serveStatic(site)
    for (const name of names) {
      const tab = await open(link)
      await greet(tab.page, name)
      if (tabs.push(tab) === 1) link = await startGame(tab.page)
      await entered(tab.page)
    }
    return {
      pages: tabs.map(({ page }) => page) as [Page, Page, Page],
      errors: () => tabs.flatMap(({ errors }) => errors)
    }
  }

  const sitDown = async (page: Page, name: string): Promise<void> => {
    await page.getByRole("textbox", { name: "Your name" }).fill(name)
    await press(page, "Play")
  }

  test("cards deals, and keeps each hand through a closed host and a reload", async () => {
    const { errors, pages: [ada, bo, cleo], pages } = await threeTabs("cards", sitDown)
    await ada.locator(".roster li").nth(2).waitFor()
    for (const page of pages) await press(page, "Ready")
    const handOf = async (page: Page) => {
      await page.locator(".hand .card").first().waitFor()
      return page.locator(".hand .card").evaluateAll((cards) => cards.map(({ ariaLabel }) => ariaLabel))
    }
    const hand = await handOf(bo)
    await press(ada, "Draw a card")
    await bo.locator(".moves", { hasText: "draws a card" }).waitFor()
    await bo.screenshot({ path: path(root, "test-results/tabs/cards.png") })
    await ada.close()
    await bo.reload()
    const later = await handOf(bo)
    assert.deepEqual(later.filter((card) => hand.includes(card)), hand)
    await bo.getByRole("textbox", { name: "Message" }).fill("Still here")
    await press(bo, "Send")
    await cleo.getByText("Bo Still here").waitFor()
    assert.deepEqual(errors(), [])
  })

  test("arena seats everyone, and outlives its host", async () => {
    const { errors, pages: [ada, bo, cleo] } = await threeTabs("arena")
    await sitDown(bo, "Bo")
    const host = (await cleo.locator("#status[data-state=connected]").textContent())!
    await bo.locator("#scores .self").waitFor()
    await bo.screenshot({ path: path(root, "test-results/tabs/arena.png") })
    await ada.close()
    await cleo.locator("#status[data-state=connected]", { hasNotText: host }).waitFor()
    await sitDown(cleo, "Cleo")
    await bo.locator("#scores li", { hasText: "Cleo" }).waitFor()
    assert.deepEqual(errors(), [])
  })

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
