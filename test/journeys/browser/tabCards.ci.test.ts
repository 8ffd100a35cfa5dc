/** The `cards` template as a static site, in three tabs that meet at `hostless meet`. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { complete } from "../process/commands.ts"
import { node, program } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import {
  configure,
  entered,
  press,
  serveStatic,
  startBrowser,
  startGame,
  startRelay,
  type Tab,
  timeouts
} from "./tabs.ts"
import { copyTemplate, handOf, say, sitDown } from "./templatePages.ts"
import { edit } from "./templateProject.ts"

const connected = (page: Page) => page.locator("#status[data-state=connected]")

describe.skipIf(findChromium() === null)("cards in three tabs (skipped without Chromium)", () => {
  test("continues with the same hands when the hosting tab closes", async () => {
    const project = copyTemplate("cards")
    // A starved tab's player is marked away, and a match for two would then begin without them.
    edit(join(project, "game.ts"), "players: { min: 2,", "players: { min: 3,")
    await complete(project, node, program, "build", "./game.ts", "--relay", (await startRelay()).url)
    const site = join(project, "dist-web")
    configure(site, { timeouts })
    // Tabs of separate browsers can find each other only at the relay.
    const [here, there] = await Promise.all([startBrowser(), startBrowser()])
    const ada = await here(await serveStatic(site))
    await sitDown(ada.page, "Ada")
    const link = await startGame(ada.page)
    const host = (await connected(ada.page).textContent())!
    const admit = async (tab: Tab, name: string): Promise<Tab> => {
      await sitDown(tab.page, name)
      await entered(tab.page)
      return tab
    }
    const bo = await admit(await there(link), "Bo")
    const cleo = await admit(await here(link), "Cleo")

    const guests = [bo.page, cleo.page]
    const pages = [ada.page, ...guests]
    for (const page of pages) await page.locator(".roster li").nth(2).waitFor()
    // A real click first waits for animation frames, which a slow tab may not draw for seconds.
    await Promise.all(
      pages.map((page) => page.getByRole("button", { name: "Ready", exact: true }).dispatchEvent("click"))
    )
    const hands = await Promise.all(guests.map(handOf))
    assert.deepEqual(hands[0]!.filter((card) => hands[1]!.includes(card)), [])
    await press(ada.page, "Draw a card")
    for (const page of guests) await page.locator(".moves", { hasText: "Ada draws a card" }).waitFor()

    await ada.page.close()
    for (const page of guests) await connected(page).filter({ hasNotText: host }).waitFor()
    // Each click waits for that player's turn.
    await Promise.all(guests.map((page) => press(page, "Draw a card")))
    for (const [at, hand] of hands.entries()) {
      await guests[at]!.locator(".hand .card").nth(hand.length).waitFor()
      assert.deepEqual((await handOf(guests[at]!)).filter((card) => hand.includes(card)), hand)
    }
    await say(bo.page, "Still here")
    await cleo.page.getByText("Bo Still here").waitFor()
    assert.deepEqual([ada, bo, cleo].flatMap(({ errors }) => errors), [])
  })
})
