/** Tabs that play while their host keeps ending. */
import type { Browser } from "playwright-core"
import { gapsOf, probeOf } from "./Pace.ts"
import type { Site } from "./Site.ts"
import * as Tab from "./Tab.ts"

const settleMs = 1_000

/** Starts a game. Each tab that ends is replaced by a newcomer. */
export const start = async (browser: Browser, { bytesOf, url }: Site, count: number) => {
  const joinsMs: Array<number> = []
  let tabs = [await Tab.open(browser, url)]
  await Tab.until(tabs, "window.probe")
  const { link } = await probeOf(tabs[0]!)
  const fill = async (): Promise<void> => {
    while (tabs.length < count) {
      const tab = await Tab.open(browser, link)
      await Tab.until([tab], "window.probe")
      joinsMs.push((await probeOf(tab)).firstView.afterMs)
      tabs.push(tab)
    }
    await Tab.until(tabs, `probe.players >= ${count}`)
    await tabs[0]!.page.waitForTimeout(settleMs)
    await Promise.all(tabs.map(({ page }) => page.evaluate("probe.views.length = 0")))
  }
  await fill()
  return {
    joinsMs,
    tabs: (): ReadonlyArray<Tab.Tab> => tabs,
    /** The size of the files that the newest tab had requested before its first view. */
    firstViewBytes: async (): Promise<number> => {
      const tab = tabs.at(-1)!
      const { atMs } = (await probeOf(tab)).firstView
      const urls = new Set(tab.requests.filter((one) => one.timing().startTime < atMs).map((one) => one.url()))
      return Array.from(urls, bytesOf).reduce((total, bytes) => total + bytes, 0)
    },
    /** For the slowest survivor: its longest wait for a view, and the time from the ending to the new host's first view. */
    failover: async (ending: Tab.Ending) => {
      await fill()
      await Tab.until(tabs, "probe.views.length > 0")
      const before = await Promise.all(tabs.map(probeOf))
      const host = tabs[before.findIndex(({ role }) => role === "host")]!
      const { epoch } = before[0]!.views.at(-1)!
      const atMs = await host.end(ending)
      tabs = tabs.filter((tab) => tab !== host)
      await tabs[0]!.page.waitForTimeout(settleMs)
      await Tab.until(tabs, `probe.views.at(-1).epoch > ${epoch}`)
      const after = (await Promise.all(tabs.map(probeOf))).map(({ views }) => {
        const resumed = views.findIndex((view) => view.epoch > epoch)
        const since = views.findLastIndex((view) => view.atMs <= atMs)
        return { pauseMs: Math.max(...gapsOf(views.slice(since, resumed + 1))), resumedMs: views[resumed]!.atMs - atMs }
      })
      await host.page.context().close()
      return {
        pauseMs: Math.max(...after.map(({ pauseMs }) => pauseMs)),
        resumedMs: Math.max(...after.map(({ resumedMs }) => resumedMs))
      }
    }
  }
}
