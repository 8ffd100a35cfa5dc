/** Chromium tabs, and the ways in which they end. */
import type { Browser, Page } from "playwright-core"

/**
 * - `closed`: by its user, so that `beforeunload` and `pagehide` fire.
 * - `dismissed`: only `pagehide` fires, as when a phone closes a tab.
 * - `killed`: its renderer gets SIGKILL.
 */
export const endings = ["closed", "dismissed", "killed"] as const
export type Ending = typeof endings[number]

export interface Tab {
  readonly page: Page
  /** Returns the time at which the ending began. */
  readonly end: (ending: Ending) => Promise<number>
}

interface Traced {
  readonly name: string
  readonly args: { readonly data: { readonly frames: ReadonlyArray<{ readonly processId: number }> } }
}

/** Opens a tab in a context of its own, so that it shares neither a process nor storage with the others. */
export const open = async (browser: Browser, url: string): Promise<Tab> => {
  const page = await (await browser.newContext()).newPage()
  page.setDefaultTimeout(60_000)
  await page.goto(url)
  return {
    page,
    end: async (ending) => {
      const pid = ending === "killed" ? await rendererOf(browser, page) : null
      const atMs = Date.now()
      if (pid === null) await page.close({ runBeforeUnload: ending === "closed" })
      else process.kill(pid, "SIGKILL")
      return atMs
    }
  }
}

const rendererOf = async (browser: Browser, page: Page): Promise<number> => {
  await browser.startTracing(page, { categories: ["disabled-by-default-devtools.timeline"] })
  const events: ReadonlyArray<Traced> = JSON.parse(String(await browser.stopTracing())).traceEvents
  // Let the browser come to rest after the trace.
  await page.waitForTimeout(500)
  return events.find(({ name }) => name === "TracingStartedInBrowser")!.args.data.frames[0]!.processId
}

/** Waits until the expression is truthy in all of the tabs. */
export const until = (tabs: ReadonlyArray<Tab>, expression: string): Promise<unknown> =>
  Promise.all(tabs.map(({ page }) => page.waitForFunction(expression, null, { polling: 250 })))
