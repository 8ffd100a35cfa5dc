/** Helpers for browser tests. Each file gets one browser, and each test's pages are closed when it ends. */
import type { Browser, BrowserContextOptions, Page } from "playwright-core"
import { afterAll, afterEach, beforeAll } from "vitest"
import { eventually } from "../process/nodes.ts"
import { launch } from "./chromium.ts"

type Exposed = NonNullable<Window["__hostless"]>

/** Generous, because without a graphics card the browser competes with everything else for the CPU. */
const pageTimeoutMs = 120_000

/** The default: the smallest size that still gets the wide layout. */
const viewport = { width: 960, height: 640 }

/**
 * Limits the page to about six frames a second. Software rendering would otherwise use all the CPU, and nothing on the
 * page depends on the frame rate.
 */
export const slowDisplay = (): void => {
  const frameMs = 150
  const [draw, forget] = [window.requestAnimationFrame.bind(window), window.cancelAnimationFrame.bind(window)]
  /** Cancels the pending requests, by the id that the page was given. */
  const waiting = new Map<number, () => void>()
  let last = 0
  window.requestAnimationFrame = (callback) => {
    const id = ++last
    const timer = setTimeout(() => {
      const frame = draw((at) => {
        waiting.delete(id)
        callback(at)
      })
      waiting.set(id, () => forget(frame))
    }, frameMs)
    waiting.set(id, () => clearTimeout(timer))
    return id
  }
  window.cancelAnimationFrame = (id) => {
    waiting.get(id)?.()
    waiting.delete(id)
  }
}

/** A page, and the errors that it has logged. */
export interface Opened {
  readonly page: Page
  readonly errors: Array<string>
}

export interface Browsing {
  /** Registers a clean-up for the end of the test. They run in reverse order. */
  readonly atEnd: (end: () => Promise<unknown>) => void
  readonly open: (address: string, options?: BrowserContextOptions) => Promise<Opened>
}

/**
 * Call this inside `describe`. Tests that are not about drawing pass `webgl: false`, because software WebGL is slow to
 * start.
 */
export const browsing = ({ webgl = true } = {}): Browsing => {
  let browser: Browser
  const ends: Array<() => Promise<unknown>> = []
  beforeAll(async () => {
    browser = await launch()
  })
  afterEach(async () => {
    for (const end of ends.splice(0).reverse()) await end()
  })
  afterAll(() => browser?.close())

  return {
    atEnd: (end) => ends.push(end),
    open: async (address, options = {}) => {
      const context = await browser.newContext({ viewport, ...options })
      context.setDefaultTimeout(pageTimeoutMs)
      await context.addInitScript(slowDisplay)
      if (!webgl) {
        await context.addInitScript(() => Reflect.deleteProperty(window, "WebGLRenderingContext"))
      }
      ends.push(() => context.close())
      const page = await context.newPage()
      const errors: Array<string> = []
      page.on("console", (message) => message.type() === "error" && errors.push(message.text()))
      page.on("pageerror", (error) => errors.push(error.message))
      await page.goto(address)
      return { page, errors }
    }
  }
}

/** Reads from `window.__hostless`. `read` runs in the page and cannot capture variables, so pass them as `given`. */
export const known = <A, B = null>(page: Page, read: (shown: Exposed, given: B) => A, given?: B): Promise<A> =>
  page.evaluate(`(${read})(window.__hostless, ${JSON.stringify(given ?? null)})`)

/**
 * Waits until `read` returns something truthy, and returns it. It polls from outside, because the page's content
 * security policy forbids `eval` and because the page may be navigating to another node.
 */
export const until = async <A, B = null>(
  page: Page,
  read: (shown: Exposed, given: B) => A,
  given?: B
): Promise<NonNullable<A>> => {
  try {
    return await eventually(String(read), async () => (await known(page, read, given).catch(() => null)) || null, {
      timeoutMs: pageTimeoutMs
    })
  } catch (cause) {
    const shown = await page.evaluate(() => JSON.stringify(window.__hostless)).catch(String)
    throw new Error(`The page has never fulfilled ${read}, and says ${shown}`, { cause })
  }
}

/** Waits until a condition holds in the test process. */
export const comes = (what: string, holds: () => boolean | Promise<boolean>): Promise<true> =>
  eventually(what, async () => await holds() || null, { everyMs: 50 })

/** Waits until the scene has drawn the page's current state. Before that, input acts on the previous frame. */
export const isDrawn = (page: Page): Promise<unknown> =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))

/** Waits until a built-in scene has loaded and drawn more than its background. Before that, it ignores input. */
export const isPainted = async (page: Page): Promise<void> => {
  await comes("the scene to be painted", () =>
    page.locator(".canvas canvas").evaluate((canvas: HTMLCanvasElement) => {
      const sample = new OffscreenCanvas(32, 32).getContext("2d")!
      sample.drawImage(canvas, 0, 0, 32, 32)
      return new Set(new Uint32Array(sample.getImageData(0, 0, 32, 32).data.buffer)).size > 1
    }))
  await isDrawn(page)
}

/** Whether a point is drawn within one pixel of its position on the host. */
export const isNear = (drawn: ReadonlyArray<number> | undefined, x: number, y: number): boolean =>
  drawn !== undefined && Math.hypot(drawn[0]! - x, drawn[1]! - y) <= 1

/** Joins the game, in any of the page's languages, and returns the seat. */
export const join = async (page: Page, name = "Cleo"): Promise<number> => {
  await page.getByRole("textbox", { name: /^(Name|Nombre)$/ }).fill(name)
  await page.getByRole("button", { name: /^(Play|Spielen|Jugar)$/ }).click()
  await until(page, ({ seat }) => seat !== null)
  return (await known(page, ({ seat }) => seat))!
}

/** The first token of the page's seat. */
export const tokenOf = (page: Page): Promise<string> =>
  page.evaluate(() => JSON.parse(sessionStorage.getItem("hostless:seat")!).token)
