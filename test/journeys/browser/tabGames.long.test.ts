/** The built-in games as static sites, in three tabs and without any Node process. */
import { strict as assert } from "node:assert"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { isPainted, join, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { buildSite, card, entered, press, serveStatic, startBrowser, startGame, type Tab } from "./tabs.ts"

const names = ["Ada", "Bo", "Cleo"]

const threeTabs = async (game: string) => {
  const open = await startBrowser()
  const tabs: Array<Tab> = [await open(await serveStatic(await buildSite(game)))]
  const link = await startGame(tabs[0]!.page)
  while (tabs.length < 3) tabs.push(await open(link))
  const pages = tabs.map(({ page }) => page) as [Page, Page, Page]
  for (const page of pages) await entered(page)
  return { link, open, pages, errors: () => tabs.flatMap(({ errors }) => errors) }
}

/** Holds a key until the host has acknowledged the input. */
const move = async (page: Page, key: string): Promise<void> => {
  await isPainted(page)
  const before = await known(page, ({ inputs }) => inputs!.acknowledged[0])
  await page.keyboard.down(key)
  await until(page, ({ inputs }, number) => inputs!.acknowledged[0] > number, before)
  await page.keyboard.up(key)
}

const closeHost = async (host: Page, other: Page): Promise<void> => {
  const before = await known(other, ({ epoch }) => epoch!)
  await host.close()
  await until(other, ({ epoch }, old) => epoch! > old, before)
}

describe.skipIf(findChromium() === null)("a static site (skipped without Chromium)", () => {
  test("plays Pong, also after its spectating host has closed", async () => {
    const { errors, pages: [ada, bo, cleo] } = await threeTabs("pong")
    await press(ada, "Just watch")
    for (const [at, page] of [bo, cleo].entries()) await join(page, names[at + 1])
    for (const page of [bo, cleo]) await press(page, "I'm ready")
    await until(ada, ({ view }) => view?.match?.stage === "playing")
    await move(bo, "ArrowUp")
    await closeHost(ada, bo)
    await until(cleo, ({ view }) => view?.match?.stage === "playing")
    await move(cleo, "ArrowDown")
    assert.deepEqual(errors(), [])
  })

  test("plays Raftian, waits for a majority of its tabs, and resumes from their stored logs", async () => {
    const { errors, link, open, pages: [ada, bo, cleo], pages } = await threeTabs("raftian")
    for (const [at, page] of pages.entries()) await join(page, names[at])
    await until(cleo, ({ log }) => log?.voters === 3)
    await move(ada, "2")
    await closeHost(ada, cleo)
    await move(cleo, "2")
    await bo.close()
    await cleo.getByText("The game needs 2 of its 3 nodes, but only 1 is online.").waitFor()
    const [seat, seq] = await known(cleo, ({ seat, view }) => [seat!, view!.seq])
    await cleo.reload()
    await card(cleo, "no-majority")
    await open(link)
    await until(cleo, ({ seat, view }, [own, before]) => seat === own && view!.seq >= before!, [seat, seq])
    await entered(cleo)
    // A city that is away cannot be attacked.
    await until(cleo, ({ view }) => view!.seats["1"]?.away === false)
    await move(cleo, "1")
    assert.deepEqual(errors(), [])
  })
})
