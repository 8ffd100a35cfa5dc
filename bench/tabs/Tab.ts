/** Chromium tabs, and the ways in which they end. */
import type { Browser, Page, Request } from "playwright-core"

/**
 * - `closed`: by its user, so that `beforeunload` and `pagehide` fire.
 * - `dismissed`: only `pagehide` fires, as when a phone closes a tab.
 * - `killed`: its renderer gets SIGKILL.
 */
export const endings = ["closed", "dismissed", "killed"] as const
export type Ending = typeof endings[number]

export interface Tab {
  readonly page: Page
  /** The finished requests of the page and its Worker. */
  readonly requests: ReadonlyArray<Request>
  /** Returns the time at which the ending began. */
  readonly end: (ending: Ending) => Promise<number>
}

/** What a page has sent on data channels and WebSockets until `atMs`. */
export interface Sent {
  readonly messages: number
  readonly bytes: number
  readonly atMs: number
}

const counting = `
  window.sent = { messages: 0, bytes: 0 }
  for (const { prototype } of [RTCDataChannel, WebSocket]) {
    const { send } = prototype
    prototype.send = function(data) {
      sent.messages++
      sent.bytes += data.byteLength ?? data.length
      send.call(this, data)
    }
  }`

export const sentBy = ({ page }: Tab): Promise<Sent> => page.evaluate("({ ...sent, atMs: Date.now() })")

/** Opens a tab in a context of its own, so that it shares neither a process nor storage with the others. */
export const open = async (browser: Browser, url: string): Promise<Tab> => {
  const page = await (await browser.newContext()).newPage()
  page.setDefaultTimeout(60_000)
  const requests: Array<Request> = []
  page.on("requestfinished", (request) => requests.push(request))
  await page.addInitScript(counting)
  await page.goto(url)
  return {
    page,
    requests,
    end: async (ending) => {
      const [pid = null] = ending === "killed" ? await renderersOf(browser, [page]) : []
      const atMs = Date.now()
      if (pid === null) await page.close({ runBeforeUnload: ending === "closed" })
      else process.kill(pid, "SIGKILL")
      return atMs
    }
  }
}

/** The id of each page's process, which also runs its Worker. */
export const renderersOf = async (browser: Browser, pages: ReadonlyArray<Page>): Promise<ReadonlyArray<number>> => {
  await browser.startTracing(undefined, { categories: ["blink.user_timing"] })
  await Promise.all(pages.map((page, at) => page.evaluate(`void performance.mark("tab ${at}")`)))
  const events: ReadonlyArray<{ name: string; pid: number }> =
    JSON.parse(String(await browser.stopTracing())).traceEvents
  // Let the browser come to rest after the trace.
  await pages[0]!.waitForTimeout(500)
  return pages.map((_, at) => events.find(({ name }) => name === `tab ${at}`)!.pid)
}

export const closeAll = (tabs: ReadonlyArray<Tab>): Promise<unknown> =>
  Promise.all(tabs.map(({ page }) => page.context().close()))

/** Waits until the expression is truthy in all of the tabs. */
export const until = (tabs: ReadonlyArray<Tab>, expression: string): Promise<unknown> =>
  Promise.all(tabs.map(({ page }) => page.waitForFunction(expression, null, { polling: 250 })))
