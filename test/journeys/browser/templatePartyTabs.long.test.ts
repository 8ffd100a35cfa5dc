/** The `party` template as a static site. The TV's tab is the host, and is killed. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { complete } from "../process/commands.ts"
import { node, program } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { enter, guess, phoneSize, pickWord, playParty, tvSize } from "./partyTemplate.ts"
import { installScripted, script } from "./scriptedTemplates.ts"
import { configure, press, startBrowser, startRelay, type Tab, timeouts } from "./tabs.ts"
import { copyTemplate } from "./templatePages.ts"

describe.skipIf(findChromium() === null)("the party template between tabs (skipped without Chromium)", () => {
  test("the drawing outlives the TV, and another TV takes its place", async () => {
    const project = await installScripted("party")
    await complete(project, "npm", "run", "build:web")
    const site = join(project, "dist-web")
    configure(site, { timeouts })
    const [{ url }, openTv, openPhone] = await Promise.all([startRelay(site), startBrowser(), startBrowser()])
    const tabs: Array<Tab> = []
    const open = async (who: string, link = url): Promise<Page> => {
      const isPhone = who !== "TV"
      const prepare = (page: Page) => page.setViewportSize(isPhone ? phoneSize : tvSize)
      // A new tab takes the identity of one that was closed, so the player who is removed needs another browser.
      const openTab = who === "Dev" ? await startBrowser() : isPhone ? openPhone : openTv
      tabs.push(await openTab(link, { isPhone, isSmooth: true, prepare }))
      return tabs.at(-1)!.page
    }
    await playParty({
      open,
      needsAdmission: true,
      kill: async (host, _tv, link) => {
        assert.equal(host, "TV")
        process.kill(await tabs[0]!.pid(), "SIGKILL")
        await tabs[1]!.page.locator("#status[data-state=connected]:not([data-host=TV])").waitFor({ state: "attached" })
        const next = await open("TV", link)
        await press(next, "Use this screen as the TV")
        return next
      }
    })
    assert.deepEqual(tabs.flatMap(({ errors }) => errors), [])
  })

  test("a turn ends when its last guesser leaves", async () => {
    const project = script("party", copyTemplate("party"))
    await complete(project, node, program, "build", "./game.ts")
    const site = join(project, "dist-web")
    configure(site, { timeouts })
    const [{ url }, open] = await Promise.all([startRelay(site), startBrowser()])
    const { page: tv } = await open(url)
    await press(tv, "Start a game on this TV")
    const link = (await tv.locator(".invite img").getAttribute("data-link"))!
    const seat = async (name: string): Promise<Page> => {
      const { page } = await open(link, { isPhone: true })
      await enter(page, name)
      await tv.locator(".people li", { hasText: name }).waitFor()
      return page
    }
    const [ada, bo, cleo] = [await seat("Ada"), await seat("Bo"), await seat("Cleo")]
    for (const page of [ada, bo, cleo]) await press(page, "Ready")
    await guess(bo, await pickWord(ada))
    await tv.locator(".guesses", { hasText: "Bo got it!" }).waitFor()
    cleo.once("dialog", (dialog) => void dialog.accept())
    await press(cleo, "Leave")
    // The script gives a turn ten minutes.
    await tv.getByText("Bo is picking a word…").waitFor()
  })
})
