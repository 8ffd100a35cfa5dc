/**
 * Many tabs that share no storage, and so find each other only at a relay. This uses Puppeteer, because Playwright has
 * every WebSocket message of every tab reported to it.
 */
import { connect, type Page } from "puppeteer-core"
import { onTestFinished } from "vitest"
import { rendererIn, spawnChromium, timelineCategory } from "./tabs.ts"

export interface Tab {
  readonly page: Page
  /** Uncaught exceptions. */
  readonly errors: ReadonlyArray<string>
  /** The id of the tab's renderer process. */
  readonly pid: () => Promise<number>
}

/** Returns a function that opens a tab in a new profile. */
export const startProfiles = async (): Promise<(url: string) => Promise<Tab>> => {
  const { program, url: { href } } = await spawnChromium()
  const browser = await connect({ browserWSEndpoint: href, networkEnabled: false, defaultViewport: null })
  onTestFinished(async () => {
    void browser.close().catch(() => {})
    await program.end().catch(() => {})
  })
  return async (url) => {
    const page = await (await browser.createBrowserContext()).newPage()
    const errors: Array<string> = []
    page.on("pageerror", (error) => void errors.push(String(error)))
    await page.goto(url, { timeout: 120_000 })
    const pid = async () => {
      await page.tracing.start({ categories: ["-*", timelineCategory] })
      return rendererIn((await page.tracing.stop())!)
    }
    return { page, errors, pid }
  }
}
