/** Measures the rate at which tabs play, and what it costs them. */
import { setTimeout as sleep } from "node:timers/promises"
import type { Browser } from "playwright-core"
import * as Figures from "../../src/programs/cli/Figures.ts"
import * as Tab from "./Tab.ts"

interface View {
  readonly atMs: number
  readonly epoch: number
}

/** What a page records about itself. */
export interface Probe {
  readonly link: string
  /** `afterMs` counts from the start of the navigation. */
  readonly firstView: { readonly afterMs: number; readonly atMs: number }
  readonly role: "host" | "follower" | "light"
  readonly players: number
  readonly views: Array<View>
}

export const probeOf = ({ page }: Tab.Tab): Promise<Probe> => page.evaluate("probe")

export const gapsOf = (views: ReadonlyArray<View>): ReadonlyArray<number> =>
  views.slice(1).map(({ atMs }, at) => atMs - views[at]!.atMs)

const sum = (values: ReadonlyArray<number>): number => values.reduce((total, value) => total + value, 0)
const rounded = (value: number): number => Number(value.toFixed(1))

/** The milliseconds of CPU time per second that each of the browser's processes uses, by its id. */
const cpuDuring = async (browser: Browser, seconds: number) => {
  const session = await browser.newBrowserCDPSession()
  const read = async (): Promise<readonly [ReadonlyMap<number, number>, number]> => {
    const { processInfo } = await session.send("SystemInfo.getProcessInfo")
    return [new Map(processInfo.map(({ cpuTime, id }) => [id, cpuTime])), Date.now()]
  }
  const [before, fromMs] = await read()
  await sleep(1_000 * seconds)
  const [after, toMs] = await read()
  await session.detach()
  const used = new Map(Array.from(after, ([id, time]) => [id, 1e6 * (time - (before.get(id) ?? 0)) / (toMs - fromMs)]))
  return { fromMs, toMs, used }
}

export const measure = async (browser: Browser, tabs: ReadonlyArray<Tab.Tab>, seconds: number) => {
  const before = await Promise.all(tabs.map(Tab.sentBy))
  const { fromMs, toMs, used } = await cpuDuring(browser, seconds)
  const after = await Promise.all(tabs.map(Tab.sentBy))
  const probes = await Promise.all(tabs.map(probeOf))
  const renderers = await Tab.renderersOf(browser, tabs.map(({ page }) => page))
  const views = probes.map((probe) => probe.views.filter(({ atMs }) => atMs >= fromMs && atMs < toMs))
  const sent = (unit: "messages" | "bytes"): number =>
    sum(after.map((one, at) => 1_000 * (one[unit] - before[at]![unit]) / (one.atMs - before[at]!.atMs)))
  const cpuOf = (role: Probe["role"]): number | null => {
    const each = renderers.filter((_, at) => probes[at]!.role === role).map((id) => used.get(id)!)
    return each.length === 0 ? null : rounded(sum(each) / each.length)
  }
  return {
    lightClients: probes.filter(({ role }) => role === "light").length,
    /** In the slowest tab. */
    ticksPerSecond: rounded(1_000 * Math.min(...views.map(({ length }) => length)) / (toMs - fromMs)),
    intervalMs: Figures.distribution(views.flatMap(gapsOf), 0),
    cpuMsPerSecond: {
      total: rounded(sum([...used.values()])),
      host: cpuOf("host"),
      follower: cpuOf("follower"),
      light: cpuOf("light")
    },
    messagesPerSecond: rounded(sent("messages")),
    bytesPerSecond: Math.round(sent("bytes"))
  }
}

export type Pace = Awaited<ReturnType<typeof measure>>
