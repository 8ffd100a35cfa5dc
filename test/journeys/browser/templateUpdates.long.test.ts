/** The templates' pages while their server is restarted with version 2 of the game. */
import { strict as assert } from "node:assert"
import { cpSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { eventually, Lan } from "../process/nodes.ts"
import { withoutMajority } from "../process/peers.ts"
import { browsing, comes, join as joinAs, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { newProject } from "./party.ts"
import { buildApp, builtTemplate } from "./templatePages.ts"
import { desktop, phone, plays, seatsAt, server, updated } from "./updatedServers.ts"

describe.skipIf(findChromium() === null)("an update of the server (needs Chromium)", () => {
  const browser = browsing({ webgl: false })

  // `arena` and `swarm` have the notices of `duel`.
  const templates = soaked(["cards", "duel", "party"], Object.keys(plays))

  test.each(templates)("%s returns to its seats, although the old page is served once more", async (name) => {
    const project = await builtTemplate(name)
    const [rules, app] = [join(project, "game.ts"), join(project, "dist")]
    const restart = server(new Lan(), "one", "--game", rules, "--app", app)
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
    await buildApp(project)
    const waiting = bo.getByText("Waiting for the new version to load").waitFor()
    const second = await restart()
    await waiting
    await comes("the second reload", () => loads === 2)
    assert.deepEqual(await seatsAt(second, 2), seats)
    assert.deepEqual(await kept(), before)
    assert.equal(loads, 2)

    for (const page of [ada, bo]) {
      await stale(page)
      await page.evaluate(() => sessionStorage.setItem("hostless:reload", JSON.stringify([6, Date.now(), 0, 0])))
      await page.reload()
      await page.getByText("the new version did not load").waitFor()
    }
  })

  test("the built-in page moves to a server that has the rules in force", async () => {
    const [edit, lan] = [await newProject(), new Lan()]
    const [old, other] = ["old", "other"].map((name) => server(lan, name, "--game", edit(), ...withoutMajority))
    await old!()
    const stale = readFileSync(edit(), "utf8")
    edit(...updated)
    const canary = await other!()
    await eventually("the canary to follow", async () => (await canary.status()).rules?.inForce ?? null)
    const { page } = await browser.open(canary.page, desktop)
    await page.waitForURL(({ origin }) => origin !== canary.url)
    const seat = await joinAs(page, "Ada")
    await Promise.all([old!(), page.waitForEvent("domcontentloaded")])
    await until(page, (shown, own) => shown.seat === own, seat)

    writeFileSync(edit(), stale)
    const leftover = await old!()
    const { page: late } = await browser.open(leftover.page, desktop)
    await late.waitForURL(({ origin }) => origin === canary.url)
  })

  test("the built-in page returns to its seat", async () => {
    const edit = await newProject()
    const restart = server(new Lan(), "one", "--game", edit())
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
    edit(updated[1], "version: 3, startsAfreshAt: 3,")
    await restart()
    await page.getByText("The new version did not load").waitFor()
  })
})
