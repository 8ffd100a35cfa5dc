// @duration 140 s
/** What pages and terminals show when players cannot connect. The pictures are kept in `test-results/diagnosis`. */
import { join } from "node:path"
import type { Page } from "playwright-core"
import { assert, describe, test } from "vitest"
import { barriers } from "../browser/axe.ts"
import { join as sitDown } from "../browser/browsing.ts"
import { findChromium } from "../browser/chromium.ts"
import { buildSite, configure, entered, press, startBrowser } from "../browser/tabs.ts"
import { root } from "../process/commands.ts"
import { eventually } from "../process/nodes.ts"
import { missing, startInternet } from "./internet.ts"
import { startCoturn, startMeet, stunUrls, turnUrls, turnUser } from "./servers.ts"
import { type AtHome, newLink, siteWith, startAt } from "./sites.ts"

const play = (link: string, ...args: ReadonlyArray<string>) => ["play", "--headless", "--join", link, ...args]
const withoutFrames = ["--room-quota", "0"]

const diagnosed = async ({ run, until }: AtHome, code: string): Promise<string> => {
  const { diagnoses } = await until(code, (status) => status.diagnoses?.[0]?.code === code)
  await eventually("the log line", async () => run.stderr.includes(`diagnosis=${code}`) || null)
  return diagnoses![0]!.causes.join(" ")
}

const photograph = async (page: Page, name: string): Promise<void> => {
  for (const [width, height, colorScheme] of [[375, 667, "dark"], [1280, 800, "light"]] as const) {
    await page.setViewportSize({ width, height })
    await page.emulateMedia({ colorScheme })
    await page.screenshot({ path: join(root, `test-results/diagnosis/${name}-${width}.png`) })
    assert.isAtMost(await page.evaluate<number>("document.documentElement.scrollWidth"), width, `${name} is too wide`)
  }
}

describe.skipIf(missing !== null)(`a diagnosis (needs ${missing ?? "nothing more"})`, () => {
  test("follows the state of the servers, and ends when `serve` gets through", async () => {
    const internet = await startInternet()
    const coturn = await startCoturn(internet, ["--lt-cred-mech", `--user=${turnUser.username}:another`])
    const site = siteWith({ iceServers: [{ urls: stunUrls }, { urls: turnUrls, ...turnUser }] })
    const meet = await startMeet(internet, site, ...withoutFrames)
    const link = newLink(meet.url)
    const office = await internet.addHome("symmetric")
    const server = await startAt(office, ["serve", "--join", link])
    await diagnosed(server, "nobody")

    const home = await internet.addHome("symmetric")
    const founder = await startAt(home, play(link, "--private", "--bots", "1"))
    for (const one of [server, founder]) {
      assert.equal(await diagnosed(one, "turn-refused"), "strict-nat-both turn-refused")
    }
    const printed = async (): Promise<string> => {
      const status = home.machine.hostless(["status", "--url", founder.page])
      await status.end()
      return status.stdout
    }
    assert.match(await printed(), /Cannot connect to .* strict NATs.*\(turn-refused\)/)

    await coturn.kill()
    await startCoturn(internet)
    await server.until("the game", ({ clock, diagnoses }) => clock > 0 && diagnoses === undefined)
    assert.match(await printed(), /via TURN/)
    const key = /p1-\w+/.exec(server.run.stdout)![0]
    office.machine.hostless(["join", "--player-key", key, "--cluster", "web", "--ui", "bot", "--name", "Thin"])
    await founder.until("the server's thin client", ({ players }) => players.some(({ name }) => name === "Thin"))
    await meet.run.kill()
    await diagnosed(founder, "meeting-unreachable")
  })

  test.each(
    [
      ["no-stun", {}, withoutFrames],
      ["relay-only-here", { iceServers: [{ urls: stunUrls }], relayOnly: true }, withoutFrames],
      ["credentials-failed", { iceServers: [{ urls: stunUrls }], turnCredentials: "./missing" }, withoutFrames],
      ["turn-unreachable", { iceServers: [{ urls: turnUrls[0]!.replace("3478", "9"), ...turnUser }] }, withoutFrames],
      ["quota-used-up", { iceServers: [{ urls: stunUrls }] }, ["--room-quota", "1"]]
    ] as const
  )("is %s on both sides", async (code, settings, flags) => {
    const internet = await startInternet()
    await startCoturn(internet)
    const link = newLink((await startMeet(internet, siteWith(settings), ...flags)).url)
    const founder = await startAt(await internet.addHome("symmetric"), play(link, "--private", "--bots", "4"))
    const guest = await startAt(await internet.addHome("symmetric"), play(link))
    for (const one of [founder, guest]) await diagnosed(one, code)
  })

  test.skipIf(findChromium() === null)(
    "and the routes appear on the built-in page (skipped without Chromium)",
    async () => {
      const internet = await startInternet()
      const coturn = await startCoturn(internet, ["--lt-cred-mech", `--user=${turnUser.username}:another`])
      const site = await buildSite("gather")
      configure(site, { iceServers: [{ urls: stunUrls }, { urls: turnUrls, ...turnUser }] })
      const { url } = await startMeet(internet, site, ...withoutFrames)
      const { page: host } = await (await startBrowser((await internet.addHome("port-restricted")).machine))(url)
      await press(host, "Start a game")
      const link = await host.locator("#hostless-shell input").inputValue()
      const prepare = (page: Page) =>
        page.addInitScript(`Object.defineProperty(navigator, "languages", { value: ["de"] })`)
      const { page: guest } = await (await startBrowser((await internet.addHome("symmetric")).machine))(link, {
        prepare
      })

      await guest.locator("dialog [data-causes='strict-nat-here turn-refused']", { hasText: "Keine Verbindung zu" })
        .waitFor()
      await photograph(guest, "guest")
      assert.deepEqual(await barriers(guest, "the diagnosis"), [])
      await host.locator("dialog [data-causes='strict-nat-there turn-refused']").waitFor()
      await photograph(host, "invitation")
      await press(host, "Continue")
      await sitDown(host)
      await host.locator(".host-line [data-diagnosis=turn-refused]").waitFor()
      await photograph(host, "host")

      await coturn.kill()
      await startCoturn(internet)
      await entered(guest)
      await host.locator(".nodes tr[data-route=turn]", { hasText: /via TURN.*ms/ }).waitFor()
      await host.locator("[data-diagnosis]").first().waitFor({ state: "detached" })
      await photograph(host, "routes")
    }
  )
})
