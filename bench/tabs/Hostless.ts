/** Tabs that play while their host keeps ending. */
import type { Browser } from "playwright-core"
import * as Tab from "./Tab.ts"

interface View {
  readonly atMs: number
  readonly epoch: number
}

export interface Probe {
  readonly link: string
  /** From the start of the navigation. */
  readonly firstViewMs: number
  hosts: boolean
  players: number
  readonly views: Array<View>
}

const settleMs = 1_000

const probeOf = ({ page }: Tab.Tab): Promise<Probe> => page.evaluate("probe")
const gapsOf = (views: ReadonlyArray<View>): ReadonlyArray<number> =>
  views.slice(1).map(({ atMs }, at) => atMs - views[at]!.atMs)

/** Starts a game. Each tab that ends is replaced by a newcomer. */
export const start = async (browser: Browser, url: string, count: number) => {
  const joinsMs: Array<number> = []
  let tabs = [await Tab.open(browser, url)]
  await Tab.until(tabs, "window.probe")
  const { link } = await probeOf(tabs[0]!)
  const fill = async (): Promise<void> => {
    while (tabs.length < count) {
      const tab = await Tab.open(browser, link)
      await Tab.until([tab], "window.probe")
      joinsMs.push((await probeOf(tab)).firstViewMs)
      tabs.push(tab)
    }
    await Tab.until(tabs, `probe.players >= ${count}`)
    await tabs[0]!.page.waitForTimeout(settleMs)
    await Promise.all(tabs.map(({ page }) => page.evaluate("probe.views.length = 0")))
  }
  return {
    joinsMs,
    /** The views per second in the slowest tab, and the intervals between views in all tabs. */
    pace: async (seconds: number) => {
      await fill()
      await tabs[0]!.page.waitForTimeout(1_000 * seconds)
      const all = (await Promise.all(tabs.map(probeOf))).map(({ views }) => views)
      const rates = all.map((views) => 1_000 * (views.length - 1) / (views.at(-1)!.atMs - views[0]!.atMs))
      return { perSecond: Math.min(...rates), intervalsMs: all.flatMap(gapsOf) }
    },
    /** For the slowest survivor: its longest wait for a view, and the time from the ending to the new host's first view. */
    failover: async (ending: Tab.Ending) => {
      await fill()
      await Tab.until(tabs, "probe.views.length > 0")
      const before = await Promise.all(tabs.map(probeOf))
      const host = tabs[before.findIndex(({ hosts }) => hosts)]!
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
    },
    stop: () => Promise.all(tabs.map(({ page }) => page.context().close()))
  }
}
