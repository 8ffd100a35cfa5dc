/** A bare star of data channels. The benchmark carries its signals, so it has no join time to compare. */
import type { Browser } from "playwright-core"
import * as Tab from "./Tab.ts"

export const start = async (browser: Browser, url: string, count: number, rate: number): Promise<Array<Tab.Tab>> => {
  const hub = await Tab.open(browser, `${url}star.html?rate=${rate}&hub`)
  const tabs = [hub]
  while (tabs.length < count) {
    const guest = await Tab.open(browser, `${url}star.html?rate=${rate}`)
    const offer = await hub.page.evaluate("describe()")
    const answer = await guest.page.evaluate(`describe(${JSON.stringify(offer)})`)
    await hub.page.evaluate(`accept(${JSON.stringify(answer)})`)
    tabs.push(guest)
  }
  await Tab.until([hub], `channels.length === ${count - 1}`)
  await Promise.all(tabs.map(({ page }) => page.evaluate("play()")))
  return tabs
}
