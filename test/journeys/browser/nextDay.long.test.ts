/** Three players of the `cards` template close their browsers, and continue from the site's bare address a day later. */
import { strict as assert } from "node:assert"
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { complete } from "../process/commands.ts"
import { node, program, Run, temporaryDirectory } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import {
  configure,
  entered,
  noSuspicion,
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

const names = ["Ada", "Bo", "Cleo"]

/** The first evening runs a day early, so that the second can use the true date. */
const yesterday = "{ const { now } = Date; Date.now = () => now() - 86400000 }\n"

const relayOfYesterday = () =>
  new Run(["meet", "--ip", "127.0.0.1", "--port", "0"], {
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(yesterday)}`
  }).firstLine()

const offerTo = (page: Page, name: string) =>
  page.getByRole("button", { name: `Continue with ${names.filter((one) => one !== name).join(" and ")}` })

describe.skipIf(findChromium() === null)("the next day (skipped without Chromium)", () => {
  test("each player opens the bare address and continues with the same hand", { timeout: 900_000 }, async () => {
    const project = copyTemplate("cards")
    edit(join(project, "game.ts"), "players: { min: 2,", "players: { min: 3,")
    await complete(project, node, program, "build", "./game.ts", "--relay", await relayOfYesterday())
    const site = join(project, "dist-web")
    // No bot may move for a player whose browser is slow to close or to start.
    configure(site, { timeouts: { ...timeouts, ...noSuspicion, dropAfterMs: 600_000 } })
    const worker = join(site, readdirSync(site).find((name) => name.startsWith("hostless-"))!, "node.js")
    const code = readFileSync(worker, "utf8")
    writeFileSync(worker, yesterday + code)
    const address = await serveStatic(site)
    const profiles = names.map(() => temporaryDirectory())

    const tabs: Array<Tab> = []
    let link = address
    for (const [at, name] of names.entries()) {
      const open = await startBrowser(undefined, profiles[at])
      const { page } = tabs[at] = await open(link, { prepare: (blank) => blank.addInitScript(yesterday) })
      await sitDown(page, name)
      if (at === 0) link = await startGame(page)
      await entered(page)
      await page.locator(".roster li").nth(at).waitFor()
    }
    const pages = tabs.map(({ page }) => page)
    for (const page of pages) await press(page, "Ready")
    const dealt = await handOf(pages[0]!)
    await press(pages[0]!, "Draw a card")
    await pages[0]!.locator(".hand .card").nth(dealt.length).waitFor()
    await say(pages[1]!, "See you tomorrow")
    for (const page of pages) await page.getByText("See you tomorrow").waitFor()
    const hands = await Promise.all(pages.map(handOf))
    await Promise.all(tabs.map(({ quit }) => quit()))
    // A browser that is killed may not have written any of its localStorage.
    rmSync(join(profiles[0]!, "Default/Local Storage"), { recursive: true })
    writeFileSync(worker, code)
    configure(site, { relays: [(await startRelay()).url] })

    const back = await Promise.all(profiles.map(async (profile) => (await startBrowser(undefined, profile))(address)))
    for (const [at, { page }] of back.entries()) await offerTo(page, names[at]!).click()
    // Bo's turn has run out overnight, which costs one card.
    await back[1]!.page.locator(".hand .card").nth(hands[1]!.length).waitFor()
    const today = await Promise.all(back.map(({ page }) => handOf(page)))
    const drawn = today[1]!.filter((card) => !hands[1]!.includes(card))
    assert.deepEqual([drawn.length, today.map((hand) => hand.filter((card) => card !== drawn[0]))], [1, hands])
    await say(back[2]!.page, "Good morning")
    for (const { page } of back) await page.getByText("Cleo Good morning").waitFor()

    // The tab now has a name, so the template leaves the choice to the shell's start screen.
    const { page } = back[1]!
    await page.goto(address)
    await offerTo(page, "Bo").click()
    assert.deepEqual(await handOf(page), today[1])

    // A player who has passed the template's list does not get it again from the shell.
    await page.evaluate("sessionStorage.removeItem('name')")
    await page.goto(address)
    await offerTo(page, "Bo").waitFor()
    await sitDown(page, "Bo")
    await page.getByRole("button", { name: "Start a game" }).waitFor()
    assert.equal(await offerTo(page, "Bo").count(), 0)

    await page.goto(address)
    await press(page, "Forget")
    await page.getByText("Forget this game with Ada and Cleo?").waitFor()
    await press(page, "Forget")
    await page.locator(".saved").waitFor({ state: "detached" })
    assert.doesNotMatch(await page.evaluate("JSON.stringify(localStorage)"), /h1-/)
    assert.deepEqual([...tabs, ...back].flatMap(({ errors }) => errors), [])
  })
})
