/** An evening of three friends, each with a browser profile, with the default timeouts. Ada leaves first and Cleo last. */
import { strict as assert } from "node:assert"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { eventually, sleep } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { card, entered, paired, press, serveStatic, startBrowser, startGame, startRelay, type Tab } from "./tabs.ts"

/** How to use one front end. */
export interface FrontEnd {
  readonly build: (relay: string) => Promise<string>
  /** Run before and after the page has entered the game. */
  readonly greet?: (page: Page, name: string) => Promise<unknown>
  readonly sit?: (page: Page, name: string) => Promise<unknown>
  /** Plays a little, and returns a check of whether a page's match contains that play. */
  readonly play: (page: Page) => Promise<(page: Page) => Promise<boolean>>
  /** Set if the friends leave a running game, which then waits for all of them. A lobby does not. */
  readonly isRunning?: boolean
  /** The selector of the notice about undone play. */
  readonly notice: string
}

/** The order in which the friends return. */
type Order = ReadonlyArray<number>

const names = ["Ada", "Bo", "Cleo"]
export const [ada, bo, cleo] = [0, 1, 2]
export const everyOrder: ReadonlyArray<Order> = [
  [ada, bo, cleo],
  [ada, cleo, bo],
  [bo, ada, cleo],
  [bo, cleo, ada],
  [cleo, ada, bo],
  [cleo, bo, ada]
]

const friends = async ({ build, greet, play, sit }: FrontEnd) => {
  const site = await build((await startRelay()).url)
  const browsers = await Promise.all(names.map(() => startBrowser()))
  const tabs: Array<Tab> = []
  let link = await serveStatic(site)
  const open = async (who: number): Promise<Page> => {
    const { page } = tabs[who] = await browsers[who]!(link)
    await greet?.(page, names[who]!)
    return page
  }
  for (const who of [ada, bo, cleo]) {
    const page = await open(who)
    if (who === ada) link = await startGame(page)
    await entered(page)
    await sit?.(page, names[who]!)
  }
  /** Returns the checks of each one's last play. */
  const leave = async () => {
    const checks = []
    for (const [who, { errors, page }] of tabs.entries()) {
      // Cleo can play on only if she has become Bo's partner.
      if (who === bo) await paired(tabs[cleo]!.page, 1)
      checks.push(await play(page))
      await sleep(500)
      await page.close()
      assert.deepEqual(errors, [])
      await sleep(2_000)
    }
    return checks
  }
  return { open, leave, pages: () => tabs.map(({ page }) => page) }
}

export const evening = (name: string, orders: ReadonlyArray<Order>, frontEnd: FrontEnd): void =>
  void describe.skipIf(findChromium() === null)(`an evening in ${name} (skipped without Chromium)`, () => {
    const asks = (page: Page) => page.locator("dialog[open][data-card=absent]")

    if (orders.length > 0) {
      test("loses nothing when the friends leave and return", async () => {
        const { leave, open, pages } = await friends(frontEnd)
        for (const order of orders) {
          const checks = await leave()
          for (const [at, who] of order.entries()) {
            const page = await open(who)
            const last = frontEnd.isRunning === true ? order.at(-1)! : cleo
            // Only Cleo knows who still had a seat.
            const awaited = names[order.indexOf(cleo) <= at ? last : cleo]!
            if (order.indexOf(last) <= at) await entered(page)
            else await asks(page).filter({ hasText: new RegExp(`Waiting for.*${awaited}`) }).waitFor()
          }
          for (const page of pages()) {
            await entered(page)
            checks.push(await frontEnd.play(page))
            for (const has of checks) {
              await eventually(`all play in order ${order}`, async () => await has(page) || null)
            }
          }
          for (const page of pages()) assert.equal(await page.locator(frontEnd.notice).count(), 0)
        }
      })
    }

    test("keeps the moves of two who continued without Cleo, although her older copy has run since", async () => {
      const { leave, open, pages } = await friends(frontEnd)
      await leave()
      const two = [await open(ada), await open(bo)]
      for (const page of two) await card(page, "absent")
      await press(two[0]!, "Continue without them")
      const checks = []
      for (const page of two) {
        await entered(page)
        checks.push(await frontEnd.play(page))
      }
      for (const page of two) {
        await page.close()
        await sleep(2_000)
      }
      const alone = await open(cleo)
      if (frontEnd.isRunning === true) {
        await card(alone, "absent")
        await press(alone, "Continue without them")
      }
      await entered(alone)
      for (const who of [ada, bo]) await entered(await open(who))
      for (const page of pages()) {
        for (const has of checks) await eventually("their moves", async () => await has(page) || null)
      }
    })

    test("tells everybody who lost play after Ada has continued alone", async () => {
      const { leave, open, pages } = await friends(frontEnd)
      const checks = await leave()
      const first = await open(ada)
      await card(first, "absent")
      await press(first, "Continue without them")
      await entered(first)
      checks[ada] = await frontEnd.play(first)
      const told = new Set<number>()
      const watch = (page: Page, who: number) =>
        void page.locator(frontEnd.notice).waitFor().then(() => told.add(who), () => {})
      watch(first, ada)
      for (const who of [bo, cleo]) watch(await open(who), who)
      for (const page of pages()) await entered(page)
      const last = await frontEnd.play(pages()[cleo]!)
      const losers: Array<number> = []
      for (const [who, page] of pages().entries()) {
        await eventually("one match", async () => await last(page) || null)
        if (!await checks[who]!(page)) losers.push(who)
      }
      assert.notDeepEqual(losers, [])
      await eventually(`notices for ${losers}`, async () => losers.every((who) => told.has(who)) || null)
    })
  })
