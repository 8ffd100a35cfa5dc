/** How long Trystero takes to notice that a tab has gone. It keeps no state, so it has nothing to fail over. */
import { randomUUID } from "node:crypto"
import type { Browser } from "playwright-core"
import * as Tab from "./Tab.ts"

/** The time from the ending until the last survivor reports it, in a new room. */
export const noticeMs = async (browser: Browser, url: string, count: number, ending: Tab.Ending): Promise<number> => {
  const room = `${url}trystero.html#${randomUUID()}`
  const tabs: Array<Tab.Tab> = []
  while (tabs.length < count) tabs.push(await Tab.open(browser, room))
  await Tab.until(tabs, `peers() === ${count - 1}`)
  const [leaver, ...survivors] = tabs
  await leaver!.page.waitForTimeout(1_000)
  await Promise.all(survivors.map(({ page }) => page.evaluate("leftAtMs.length = 0")))
  const atMs = await leaver!.end(ending)
  await Tab.until(survivors, "leftAtMs.length > 0")
  const times = await Promise.all(survivors.map(({ page }) => page.evaluate<number>("leftAtMs[0]")))
  await Tab.closeAll(tabs)
  return Math.max(...times) - atMs
}
