/**
 * Runs a static site in real Chromium tabs. Playwright normally turns off the throttling of hidden tabs and makes every
 * page look visible, so this starts the browser itself and attaches to it.
 */
import { strict as assert } from "node:assert"
import { readFileSync, writeFileSync } from "node:fs"
import { readFile } from "node:fs/promises"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { extname, join } from "node:path"
import { chromium, type Page } from "playwright-core"
import { onTestFinished } from "vitest"
import type { Namespace } from "../nat/namespace.ts"
import { eventually, Run, run, temporaryDirectory } from "../process/nodes.ts"
import { slowDisplay } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

/** Keeps tabs on a busy machine from mistaking a slow peer for a dead one. `TAB_TIMEOUTS=usual` turns it off. */
export const timeouts = process.env["TAB_TIMEOUTS"] === "usual"
  ? {}
  : {
    suspectAfterMs: 4_000,
    stallMs: 4_000,
    stalledAfterMs: 8_000,
    handoverMs: 4_000,
    probeMs: 2_000,
    coordinatorMs: 4_000,
    beatEveryMs: 100
  }

/** For tests in which no tab falls silent. Added to `timeouts`, it lets a starved tab keep its role and its players. */
export const noSuspicion = {
  suspectAfterMs: 60_000,
  stallMs: 60_000,
  stalledAfterMs: 120_000,
  abandonAfterMs: 120_000
}

/** Changes a built site's `hostless.json`. */
export const configure = (site: string, settings: object): void => {
  const file = join(site, "hostless.json")
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, "utf8")), ...settings }))
}

/** Runs `hostless build` with these arguments, and returns the site's directory. */
export const buildSite = async (...args: ReadonlyArray<string>): Promise<string> => {
  const site = temporaryDirectory()
  const { code, stderr } = await run(["build", ...args, "--out", site])
  assert.equal(code, 0, stderr)
  configure(site, { timeouts })
  return site
}

const types: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".mjs": "text/javascript",
  ".css": "text/css"
}

/** A name for 127.0.0.1 that is not a secure context, like a plain HTTP server on a LAN. */
export const insecureHost = "lan.test"

/** Serves a directory below a path, with nothing but its files. A file is sent once `admit` has resolved. Returns the URL. */
export const serveStatic = async (
  site: string,
  host = "127.0.0.1",
  admit = async (_path: string, _body: Buffer): Promise<void> => {}
): Promise<string> => {
  const prefix = "/some/path/"
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url!, "http://site")
    const path = pathname.slice(prefix.length) || "index.html"
    const body = pathname.startsWith(prefix) ? await readFile(join(site, path)).catch(() => null) : null
    if (body !== null) await admit(path, body)
    response.writeHead(body === null ? 404 : 200, {
      "content-type": types[extname(path)] ?? "application/octet-stream"
    })
    response.end(body)
  })
  await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening))
  onTestFinished(() => void server.close().closeAllConnections())
  return `http://${host}:${(server.address() as AddressInfo).port}${prefix}`
}

/** Starts `hostless meet`. */
export const startRelay = async (
  ...options: ReadonlyArray<string>
): Promise<{ readonly url: string; readonly relay: Run }> => {
  const relay = new Run(["meet", ...options, "--ip", "127.0.0.1", "--port", "0"])
  return { url: await relay.firstLine(), relay }
}

export interface Tab {
  readonly page: Page
  /** Uncaught exceptions. */
  readonly errors: Array<string>
  /** Closes the whole browser. */
  readonly quit: () => Promise<void>
  /** Minimises or restores the tab's window. */
  readonly setHidden: (isHidden: boolean) => Promise<void>
  /** The id of the tab's renderer process. */
  readonly pid: () => Promise<number>
}

export interface TabOptions {
  /** Runs before the page loads. */
  readonly prepare?: (page: Page) => Promise<unknown>
  /** Whether the page reports a touch screen without hover, as a phone does. */
  readonly isPhone?: boolean
  /** Whether to draw at the display's full rate. */
  readonly isSmooth?: boolean
}

const flags = [
  "--headless",
  "--no-sandbox",
  "--disable-gpu",
  "--disable-dev-shm-usage",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--no-first-run",
  "--no-proxy-server",
  "--remote-debugging-port=0"
]

const unwanted = "WebUIOmniboxPopup,WebUIOmniboxAimPopup,HttpsUpgrades,OptimizationHints"

const loopbackFlags = [
  `--host-resolver-rules=MAP ${insecureHost} 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1`,
  `--disable-features=WebRtcHideLocalIpsWithMdns,${unwanted}`,
  // Pages may then use every interface, so WebRTC works on a machine that has only loopback.
  "--allow-loopback-in-peer-connection",
  "--use-fake-ui-for-media-stream"
]

/** WebRTC keeps its defaults, as in a player's browser. */
const namespaceFlags = [
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 203.0.113.*, EXCLUDE game.example*",
  `--disable-features=${unwanted}`
]

/** Returns the process and its debugging URL. */
export const spawnChromium = async (machine?: Namespace, profile = temporaryDirectory()) => {
  const args = [...flags, `--user-data-dir=${profile}`, "about:blank"]
  const program = machine?.start(findChromium()!, ...namespaceFlags, ...args)
    ?? new Run([...loopbackFlags, ...args], {}, [findChromium()!])
  const url = new URL(await eventually("Chromium to start", async () => /ws:\S+/.exec(program.stderr)?.[0] ?? null))
  if (machine !== undefined) url.port = String(await machine.forward(Number(url.port)))
  return { program, url }
}

export const timelineCategory = "disabled-by-default-devtools.timeline"

/** The id of the renderer process in a page's trace of that category. */
export const rendererIn = (trace: Uint8Array): number => {
  const events: Array<{ name: string; args: { data: { frames: Array<{ processId: number }> } } }> =
    JSON.parse(new TextDecoder().decode(trace)).traceEvents
  return events.find(({ name }) => name === "TracingStartedInBrowser")!.args.data.frames[0]!.processId
}

/**
 * Starts a browser, by default with a fresh profile, on loopback or in a network namespace. Returns a function that
 * opens a tab in a window of its own.
 */
export const startBrowser = async (
  machine?: Namespace,
  profile = temporaryDirectory()
): Promise<(url: string, options?: TabOptions) => Promise<Tab>> => {
  const { program, url } = await spawnChromium(machine, profile)
  const browser = await chromium.connectOverCDP(url.href, { noDefaults: true })
  const control = await browser.newBrowserCDPSession()
  const quit = async () => {
    void control.send("Browser.close").catch(() => {})
    await program.end().catch(() => {})
  }
  onTestFinished(quit)
  const context = browser.contexts()[0]!
  context.setDefaultTimeout(Number(process.env["TAB_PATIENCE_MS"] ?? 120_000))

  return async (link, { isPhone = false, isSmooth = false, prepare } = {}) => {
    const [page, { targetId }] = await Promise.all([
      context.waitForEvent("page"),
      control.send("Target.createTarget", { url: "about:blank", newWindow: true, width: 960, height: 760 })
    ])
    const session = await context.newCDPSession(page)
    const errors: Array<string> = []
    page.on("pageerror", ({ message }) => errors.push(message))
    if (isPhone) await session.send("Emulation.setTouchEmulationEnabled", { enabled: true })
    if (!isSmooth) await page.addInitScript(slowDisplay)
    await page.addInitScript(() => Reflect.deleteProperty(window, "WebGLRenderingContext"))
    await prepare?.(page)
    await page.goto(link)
    return {
      page,
      errors,
      quit,
      setHidden: async (isHidden) => {
        // Playwright keeps every page visible, and only its own session can end that.
        const { _client } = Reflect.get(page, "_connection").toImpl(page).delegate._mainFrameSession
        await _client.send("Emulation.setFocusEmulationEnabled", { enabled: false })
        const { windowId } = await control.send("Browser.getWindowForTarget", { targetId })
        const bounds = { windowState: isHidden ? "minimized" : "normal" } as const
        await control.send("Browser.setWindowBounds", { windowId, bounds })
        await eventually(
          "the tab's visibility",
          async () => await page.evaluate("document.hidden") === isHidden || null
        )
      },
      pid: async () => {
        await browser.startTracing(page, { categories: [timelineCategory] })
        return rendererIn(await browser.stopTracing())
      }
    }
  }
}

export const press = (page: Page, name: string): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click()

/** Waits for one of the shell's cards. */
export const card = (page: Page, name: string): Promise<void> =>
  page.locator(`dialog[open][data-card="${name}"]`).waitFor()

/** Presses "Start a game", closes the invitation and returns its link. */
export const startGame = async (page: Page): Promise<string> => {
  await press(page, "Start a game")
  const link = await page.locator("#hostless-shell input").inputValue()
  await press(page, "Continue")
  return link
}

/** Waits until the shell no longer covers the page. */
export const entered = async (page: Page): Promise<void> => {
  await page.locator("#hostless-shell dialog[data-card]:not([open])").waitFor({ state: "attached" }).catch(
    async (cause) => {
      throw new Error(`The shell still says: ${await page.locator("#hostless-shell dialog").innerText()}`, { cause })
    }
  )
}

/** Waits until this many tabs of the page's browser have stored that they are in the pair. A host that closes sooner leaves play waiting. */
export const paired = (page: Page, count = 2): Promise<unknown> =>
  eventually("the pair", async () => {
    const members = await page.evaluate(async () => {
      const result = <A>(request: IDBRequest<A>) =>
        new Promise<A>((done) => request.addEventListener("success", () => done(request.result)))
      const roles = (await indexedDB.databases()).map(async ({ name }) => {
        const database = await result(indexedDB.open(name!))
        const [table] = database.objectStoreNames
        const membership = await result(database.transaction(table!).objectStore(table!).get("pair"))
        database.close()
        return membership?._tag
      })
      return (await Promise.all(roles)).filter((role) => role === "paired").length
    })
    return members === count || null
  })
