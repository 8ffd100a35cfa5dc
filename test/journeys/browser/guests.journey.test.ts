/** A guest in real browsers: the cookie, a page without storage, and the link to a second browser. */
import { once } from "node:events"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { build } from "vite"
import { describe, expect, onTestFinished, test, vi } from "vitest"
import { projectWith } from "../process/gameFile.ts"
import { untilReady } from "../process/ledgerServers.ts"
import { relaxed } from "../process/machine.ts"
import { Lan, temporaryDirectory } from "../process/nodes.ts"
import { browsing, comes } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

const key = "0123456789abcdef".repeat(2)

const files = {
  "game.mjs": `import { game, Schema } from "hostless/games"
export default game({
  name: "wins", State: Schema.Struct({}), setup: () => ({}), moves: { win: (_state, ctx) => ctx.end({ winner: ctx.seat }) },
  Saved: Schema.Struct({ wins: Schema.Int }), savedDefaults: { wins: 0 },
  settle: (saved) => void saved.wins++, mergeSaved: (saved, guest) => void (saved.wins += guest.wins)
})`,
  "server.mjs": `export default {
  guests: true,
  routes: { "GET /wins": async (_request, { account, players }) => Response.json((await players.read((await account()).id)).saved.wins) }
}`,
  "index.html": `<!doctype html><html><head></head><body><script type="module" src="./page.js"></script></body></html>`,
  "page.js": `import { authHeaders, connect, createGuestLink, loadPlayer, readGuestLink } from "hostless/client"
import game from "./game.mjs"
const options = { game, timeoutMs: 60_000 }
window.app = {
  win: async (room) => (await connect({ ...options, room, name: "Ada" })).moves.win(),
  wins: async () => (await loadPlayer(options)).saved.wins,
  winsByRoute: async () => (await fetch("api/game/wins", { headers: await authHeaders(options) })).json(),
  link: () => createGuestLink(options),
  follow: async () => (await readGuestLink(options)).confirm()
}`
}

const call = async (page: Page, code: string): Promise<unknown> => {
  await page.waitForFunction("window.app")
  return page.evaluate(`app.${code}`)
}

const reaches = (page: Page, wins: number) => comes(`${wins} wins`, async () => await call(page, "wins()") === wins)

describe.skipIf(findChromium() === null)("a guest in a browser (needs Chromium)", () => {
  const browser = browsing({ webgl: false })

  test("survives the loss of localStorage, and moves to a second browser", async () => {
    const project = projectWith(files)
    // Otherwise Vite builds for development, in which each tab is a guest of its own.
    vi.stubEnv("NODE_ENV", "production")
    onTestFinished(() => void vi.unstubAllEnvs())
    await build({ root: project, base: "./", configFile: false, logLevel: "silent", build: { minify: false } })
    const neighbour = createServer((_request, response) => response.end("<!doctype html>"))
    const lan = new Lan()
    const address = lan.nextAddress()
    await once(neighbour.listen(0, address), "listening")
    onTestFinished(() => void neighbour.close().closeAllConnections())
    const otherOrigin = `http://${address}:${(neighbour.address() as AddressInfo).port}`
    const given = {
      server: join(project, "server.mjs"),
      app: join(project, "dist"),
      "data-dir": temporaryDirectory(),
      "allow-origin": otherOrigin
    }
    const server = await lan.start({
      command: [
        "serve",
        join(project, "game.mjs"),
        ...Object.entries(given).map(([flag, value]) => `--${flag}=${value}`)
      ],
      address,
      env: { ...relaxed(), GAME_KEY: key }
    })
    await untilReady([server])
    const url = `${server.url}/#key=${key}`

    const { page: phone } = await browser.open(url)
    await call(phone, "win('a')")
    await reaches(phone, 1)
    const secret = await phone.evaluate(() => localStorage.getItem("hostless:app:wins:guest"))
    expect(await phone.context().cookies()).toMatchObject([{ value: secret, httpOnly: true, sameSite: "Strict" }])
    for (const first of ["wins()", "winsByRoute()"]) {
      await phone.evaluate(() => localStorage.clear())
      await phone.reload()
      expect(await call(phone, first)).toBe(1)
    }

    const stranger = await phone.context().newPage()
    await stranger.goto(otherOrigin)
    const answer = await stranger.evaluate(
      async (at) => (await fetch(at, { method: "POST", body: "f".repeat(32), credentials: "include" })).json(),
      `${server.url}/api/guest`
    )
    expect(answer, "another origin of the site").toEqual({ secret: "f".repeat(32) })
    await stranger.close()

    const { page: laptop } = await browser.open(await call(phone, "link()") as string)
    await call(laptop, "win('b')")
    await call(laptop, "follow()")
    expect(laptop.url()).toBe(`${server.url}/`)
    await Promise.all([reaches(laptop, 2), reaches(phone, 2)])

    const { page: blocked } = await browser.open("about:blank")
    await blocked.route("**/api/guest", (route) => route.abort())
    await blocked.addInitScript(() => {
      const deny = (): never => {
        throw new DOMException("Access is denied.", "SecurityError")
      }
      for (const name of ["localStorage", "sessionStorage"]) Object.defineProperty(window, name, { get: deny })
    })
    await blocked.goto(`${url}`)
    await call(blocked, "win('c')")
    await reaches(blocked, 1)
  })
})
