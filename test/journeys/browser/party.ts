/** Friends at a static site, each with a browser profile of their own. */
import { strict as assert } from "node:assert"
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { root } from "../process/commands.ts"
import { eventually } from "../process/nodes.ts"
import { slowDisplay, until } from "./browsing.ts"
import { card, startBrowser, startRelay } from "./tabs.ts"
import { createTemplate } from "./templateProject.ts"

/** Creates the default template's project. Returns a function that edits its rules and returns their file. */
export const newProject = async () => {
  const project = await createTemplate("tick", "coins")
  mkdirSync(join(project, "node_modules"))
  symlinkSync(root, join(project, "node_modules/hostless"))
  symlinkSync(join(root, "node_modules/effect"), join(project, "node_modules/effect"))
  const file = join(project, "game.js")
  return (old = "", edited = "") => {
    const rules = readFileSync(file, "utf8")
    assert.ok(rules.includes(old))
    writeFileSync(file, rules.replace(old, edited))
    return file
  }
}

/** Serves a site with `hostless meet`. */
export const meetAt = async (site: string, ...flags: Array<string>) => (await startRelay(site, ...flags)).url

/** One browser, whose contexts share no storage and no broadcast channel. */
export const profiles = async () => {
  const open = await startBrowser()
  const { page: first } = await open("about:blank")
  return async (url: string, prepare?: (page: Page) => Promise<unknown>) => {
    const context = await first.context().browser()!.newContext({ viewport: { width: 720, height: 700 } })
    context.setDefaultTimeout(Number(process.env["TAB_PATIENCE_MS"] ?? 120_000))
    // Five pages are drawn in software.
    for (let times = 0; times < 4; times++) await context.addInitScript(slowDisplay)
    await context.addInitScript(() => Reflect.deleteProperty(window, "WebGLRenderingContext"))
    const page = await context.newPage()
    await prepare?.(page)
    await page.goto(url)
    return page
  }
}

/** Checks that the page shows players no technical terms. */
export const seen = async (page: Page, name: string) => {
  const texts = await page.locator("body, #hostless-shell dialog[open], .toast").allInnerTexts()
  assert.doesNotMatch(texts.join(" "), /chrome-[0-9a-f]{4}|\b(?:epoch|nodes?|cluster|stun|relay)\b/i, name)
}

export const seenCard = async (page: Page, name: string) => {
  await card(page, name)
  await seen(page, name)
}

export const linkIn = (page: Page) => page.locator("#hostless-shell input").inputValue()

export const namesIn = (page: Page) =>
  page.evaluate(() => Object.values(window.__hostless?.view?.seats ?? {}).map(({ profile }) => profile.name).sort())

export const together = (pages: ReadonlyArray<Page>, names: ReadonlyArray<string>) =>
  eventually(`${names} to be seated`, async () => {
    const all = await Promise.all(pages.map((page) => namesIn(page)))
    return all.every((one) => String(one) === String(names)) || null
  })

export const move = async (page: Page) => {
  await page.keyboard.down("ArrowLeft")
  await until(page, ({ inputs }) => inputs!.acknowledged[0] > 0)
  await page.keyboard.up("ArrowLeft")
}
