// @duration 115 s
/** The templates' pages while their server is restarted with version 2 of the game. */
import { strict as assert } from "node:assert"
import { cpSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { complete } from "../process/commands.ts"
import { eventually, Lan, node, RealNode, temporaryDirectory } from "../process/nodes.ts"
import { browsing, comes, join as joinAs, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { newProject } from "./party.ts"
import { enter } from "./partyTemplate.ts"
import { press } from "./tabs.ts"
import { copyTemplate, handOf, sitDown } from "./templatePages.ts"

const desktop = { viewport: { width: 1280, height: 720 } }
const phone = { viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true }
const updated = ["version: 1,", "version: 2, migrations: { 1: (state) => state },"] as const

/** Returns a function that starts the server, or restarts it with the files as they are now. */
const server = (...files: ReadonlyArray<string>) => {
  const [lan, data] = [new Lan(), temporaryDirectory()]
  const address = lan.nextAddress()
  const place = ["--ip", address, "--http-port", "8080", "--cluster", lan.cluster, "--data-dir", data]
  const args = ["serve", ...files, ...place, "--discovery-port", `${lan.discoveryPort}`, "--share"]
  let running: RealNode | undefined
  return async (): Promise<RealNode> => {
    running?.signal("SIGTERM")
    await running?.end()
    return running = await new RealNode("one", address, args, {}).up()
  }
}

const seatsAt = (at: RealNode, count: number) =>
  eventually(`${count} players`, async () => {
    const present = (await at.status()).players.filter(({ away }) => !away)
    return present.length === count ? present.map(({ name, room, seat }) => [room, seat, name]) : null
  })

/** Photographs a page in both themes, if `PICTURES` names a directory. */
const photograph = async (page: Page, name: string): Promise<void> => {
  const directory = process.env["PICTURES"]
  for (const colorScheme of directory === undefined ? [] : ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme })
    await page.screenshot({ path: join(directory!, `${name}-${colorScheme}.png`) })
  }
}

/** Seats Ada and Bo. Returns a function that reads what must be the same after the update. */
type Play = (ada: Page, bo: Page, link: string) => Promise<() => Promise<unknown>>

const plays: Record<string, Play> = {
  arena: async (ada, bo) => {
    await sitDown(ada, "Ada")
    await sitDown(bo, "Bo")
    return () => Promise.all([ada, bo].map((page) => page.locator("#scores .self").getAttribute("data-seat")))
  },
  cards: async (ada, bo) => {
    await sitDown(ada, "Ada")
    await sitDown(bo, "Bo")
    for (const page of [ada, bo]) await page.getByRole("button", { name: /ready/i }).click()
    // A player whose turn times out draws more cards.
    const dealt = await Promise.all([ada, bo].map(handOf))
    return () =>
      Promise.all([ada, bo].map(async (page, at) => (await handOf(page)).filter((card) => dealt[at]!.includes(card))))
  },
  duel: async (ada, bo) => {
    await sitDown(ada, "Ada")
    await sitDown(bo, "Bo")
    for (const page of [ada, bo]) await press(page, "Ready")
    return async () => {
      await bo.locator("#bars").waitFor()
      return bo.locator(".fighter b").allTextContents()
    }
  },
  party: async (ada, bo, link) => {
    const tv = await ada.context().newPage()
    await tv.goto(link)
    await press(tv, "Start a game on this TV")
    const code = () => tv.locator(".invite .code", { hasText: "-" }).textContent()
    await enter(ada, "Ada", (await code())!)
    await enter(bo, "Bo", (await code())!)
    return code
  }
}

describe.skipIf(findChromium() === null)("an update of the server (needs Chromium)", () => {
  const browser = browsing({ webgl: false })

  test.each(Object.keys(plays))("%s returns to its seats, although the old page is served once more", async (name) => {
    const project = copyTemplate(name)
    const [rules, app] = [join(project, "game.ts"), join(project, "dist")]
    const build = () => complete(project, node, "node_modules/vite/bin/vite.js", "build", "--no-emptyOutDir")
    await build()
    const restart = server("--game", rules, "--app", app)
    const first = await restart()
    const [{ page: ada }, { page: bo }] = [
      await browser.open(first.page, desktop),
      await browser.open(first.page, phone)
    ]
    const kept = await plays[name]!(ada, bo, first.page)
    const [seats, before] = [await seatsAt(first, 2), await kept()]

    cpSync(join(app, "index.html"), join(app, "old.html"))
    // Before it reloads, a page also fetches its own address to see whether the server is up.
    const stale = (page: Page) => {
      let isDue = true
      return page.route(`${first.url}/`, (route) => {
        if (!isDue || !route.request().isNavigationRequest()) return route.fallback()
        isDue = false
        return route.continue({ url: `${first.url}/old.html` })
      })
    }
    let loads = 0
    bo.on("domcontentloaded", () => loads++)
    await stale(bo)
    writeFileSync(rules, readFileSync(rules, "utf8").replace(...updated))
    await build()
    const waiting = bo.getByText("Waiting for the new version to load").waitFor()
    const second = await restart()
    await waiting
    await comes("the second reload", () => loads === 2)
    assert.deepEqual(await seatsAt(second, 2), seats)
    assert.deepEqual(await kept(), before)
    assert.equal(loads, 2)

    for (const [size, page] of [["desktop", ada], ["phone", bo]] as const) {
      await stale(page)
      await page.evaluate(() => sessionStorage.setItem("hostless:reload", JSON.stringify([6, Date.now(), 0, 0])))
      await page.reload()
      await page.getByText("the new version did not load").waitFor()
      await photograph(page, `${name}-${size}`)
    }
  })

  test("the built-in page returns to its seat", async () => {
    const edit = await newProject()
    const restart = server("--game", edit())
    const first = await restart()
    const { page } = await browser.open(first.page, desktop)
    const seat = await joinAs(page, "Ada")
    const seats = await seatsAt(first, 1)
    edit(...updated)
    const [second] = await Promise.all([restart(), page.waitForEvent("domcontentloaded")])
    await until(page, (shown, own) => shown.seat === own, seat)
    assert.deepEqual(await seatsAt(second, 1), seats)

    await page.evaluate(() => sessionStorage.setItem("hostless:reload", JSON.stringify([6, Date.now() + 60_000, 0, 0])))
    // Without this, the page would notice the other rules and reload anyway.
    await page.route("**/game", (route) => route.abort())
    edit(updated[1], "version: 3,")
    await restart()
    await page.getByText("The new version did not load").waitFor()
    await photograph(page, "page-desktop")
    await page.setViewportSize(phone.viewport)
    await photograph(page, "page-phone")
  })
})
