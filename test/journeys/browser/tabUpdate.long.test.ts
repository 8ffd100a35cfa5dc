/** A new version of the `cards` template is published while three tabs play. */
import { strict as assert } from "node:assert"
import { cpSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { complete } from "../process/commands.ts"
import { eventually, node, program, temporaryDirectory } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { configure, entered, press, serveStatic, startBrowser, startGame, type Tab, timeouts } from "./tabs.ts"
import { copyTemplate, handOf, say, sitDown } from "./templatePages.ts"
import { edit } from "./templateProject.ts"

const announcing = (text: string): string => `append(ctx.lobby.chat, "Dealer", "${text}")`

/** Version 2 keeps the hands in a field of another name, and its migration leaves a line in the chat. */
const upgrade = (project: string): void => {
  for (const file of ["game.ts", "schemas.ts"]) edit(join(project, file), /\bhands\b/g, "held")
  const migration = `({ hands, ...state }, ctx) => (${announcing("New rules")}, { ...state, held: hands })`
  edit(join(project, "game.ts"), "version: 1,", `version: 2, migrations: { 1: ${migration} },`)
}

const build = async (project: string): Promise<string> => {
  const site = temporaryDirectory()
  await complete(project, node, program, "build", "./game.ts", "--out", site)
  // Neither a turn's timer nor a bot may move while the test compares the hands.
  configure(site, { timeouts: { ...timeouts, dropAfterMs: 600_000 } })
  return site
}

const seatOf = (page: Page): Promise<string | null> => page.locator(".player.self").getAttribute("data-seat")

/** The player whose turn it is draws a card. Returns that player's page. */
const draw = async (pages: ReadonlyArray<Page>): Promise<Page> => {
  const page = await eventually("a turn", async () => {
    for (const one of pages) if (await one.locator(".player.self.turn").count() > 0) return one
    return null
  })
  const { length } = await handOf(page)
  await press(page, "Draw a card")
  await page.locator(".hand .card").nth(length).waitFor()
  return page
}

/** An old tab reloads by itself once it sees that the site has changed. This delays that until the result is called. */
const hideUpdate = async (page: Page, link: string): Promise<() => void> => {
  let show!: () => void
  const shown = new Promise<void>((resolve) => show = resolve)
  await page.route(new URL(".", link).href, async (route) => {
    if (!route.request().isNavigationRequest()) await shown
    await route.continue()
  })
  return show
}

/** Ada, Bo and Cleo begin a match. */
const deal = async (site: string) => {
  const open = await startBrowser()
  const tabs: Array<Tab> = []
  let link = await serveStatic(site)
  for (const name of ["Ada", "Bo", "Cleo"]) {
    const tab = await open(link)
    await sitDown(tab.page, name)
    if (tabs.push(tab) === 1) link = await startGame(tab.page)
    await entered(tab.page)
    await tab.page.locator(".roster li").nth(tabs.length - 1).waitFor()
  }
  const pages = tabs.map(({ page }) => page)
  for (const page of pages) await press(page, "Ready")
  for (const page of pages) await handOf(page)
  return { link, pages, tabs }
}

describe.skipIf(findChromium() === null)("an update of a site (skipped without Chromium)", () => {
  test("tells the player if the migration fails", async () => {
    const project = copyTemplate("cards")
    const site = await build(project)
    edit(join(project, "game.ts"), "version: 1,", "version: 2, migrations: { 1: (old) => ({ ...old, hands: 7 }) },")
    const next = await build(project)
    const { page } = await (await startBrowser())(await serveStatic(site))
    await sitDown(page, "Ada")
    await startGame(page)
    await entered(page)
    // Before its first match, a room has no state to migrate.
    await press(page, "Add a bot")
    await press(page, "Ready")
    await handOf(page)
    cpSync(next, site, { recursive: true })
    await page.reload()
    await page.getByText("The new version cannot continue your match").waitFor()
  })

  test("continues a match of cards with the same hands, although its tabs reload a few moves apart", async () => {
    const project = copyTemplate("cards")
    edit(join(project, "cards.ts"), /turnSeconds: \d+/, "turnSeconds: 600")
    const site = await build(project)
    upgrade(project)
    const next = await build(project)

    const { link, pages, tabs } = await deal(site)
    const [ada, bo, cleo] = pages as [Page, Page, Page]
    const seats = await Promise.all(pages.map(seatOf))
    assert.equal(await draw(pages), ada)
    const hands = [await handOf(ada)]

    const letBoNotice = await hideUpdate(bo, link)
    await hideUpdate(cleo, link)
    cpSync(next, site, { recursive: true })
    await ada.reload()
    await ada.getByText("You have the new version").waitFor()

    assert.equal(await draw([bo, cleo]), bo)
    hands.push(await handOf(bo))
    await say(bo, "Back in a moment")
    await cleo.getByText("Bo Back in a moment").waitFor()
    letBoNotice()
    await bo.getByText("You have the new version").waitFor()

    await draw([cleo])
    hands.push(await handOf(cleo))
    await say(cleo, "Last one out")
    await cleo.getByText("Cleo Last one out").waitFor()
    await cleo.reload()

    for (const page of pages) await page.getByText("Dealer New rules").waitFor()
    assert.deepEqual(await Promise.all(pages.map(handOf)), hands)
    assert.deepEqual(await Promise.all(pages.map(seatOf)), seats)
    for (const page of pages) {
      assert.equal(await page.getByText("Dealer New rules").count(), 1)
      assert.equal(await page.getByText("Cleo Last one out").count(), 1)
      assert.equal(await page.locator("#rollback").count(), 0)
    }
    assert.equal(await draw(pages), ada)
    assert.deepEqual(tabs.flatMap(({ errors }) => errors), [])
  })

  test("keeps the hands in whichever order the tabs reload", async () => {
    const project = copyTemplate("cards")
    edit(join(project, "cards.ts"), /turnSeconds: \d+/, "turnSeconds: 600")
    edit(join(project, "game.ts"), "version: 1,", "version: 1, migrations: {},")
    const site = await build(project)
    // In the last update, two tabs reload by themselves.
    const orders = soaked([[1]], [[2, 1, 0], [1, 0, 2], [0, 2, 1], [2, 0, 1], [1, 2, 0], [1]])
    const builds: Array<string> = []
    for (const at of orders.keys()) {
      const migration = `${at + 1}: (state, ctx) => (${announcing(`Version ${at + 2}`)}, state),`
      edit(join(project, "game.ts"), /version: \d+, migrations: \{/, `version: ${at + 2}, migrations: { ${migration}`)
      builds.push(await build(project))
    }
    const { link, pages, tabs } = await deal(site)
    const shown = () => Promise.all(pages.map(async (page) => [await handOf(page), await seatOf(page)]))
    for (const [at, order] of orders.entries()) {
      await draw(pages)
      const before = await shown()
      for (const index of order) await hideUpdate(pages[index]!, link)
      cpSync(builds[at]!, site, { recursive: true })
      for (const index of order) {
        const page = pages[index]!
        await page.reload()
        await page.unrouteAll({ behavior: "ignoreErrors" })
        if (index !== order.at(-1)) await page.getByText("You have the new version").waitFor()
      }
      for (const page of pages) await page.getByText(`Dealer Version ${at + 2}`).waitFor()
      assert.deepEqual(await shown(), before, `order ${order}`)
      for (const page of pages) assert.equal(await page.locator("#rollback").count(), 0)
    }
    assert.deepEqual(tabs.flatMap(({ errors }) => errors), [])
  })
})
