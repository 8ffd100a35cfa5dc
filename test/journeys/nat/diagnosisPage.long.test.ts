/** What pages show when players cannot connect. */
import type { Page } from "playwright-core"
import { assert, describe, test } from "vitest"
import { barriers } from "../browser/axe.ts"
import { join as sitDown } from "../browser/browsing.ts"
import { findChromium } from "../browser/chromium.ts"
import { buildSite, configure, entered, press, startBrowser } from "../browser/tabs.ts"
import { missing, startInternet } from "./internet.ts"
import { startCoturn, startMeet, stunUrls, turnUrls, turnUser } from "./servers.ts"

const checkWidth = async (page: Page, name: string): Promise<void> => {
  for (const [width, height] of [[375, 667], [1280, 800]] as const) {
    await page.setViewportSize({ width, height })
    assert.isAtMost(await page.evaluate<number>("document.documentElement.scrollWidth"), width, `${name} is too wide`)
  }
}

describe.skipIf(missing !== null)(`a diagnosis (needs ${missing ?? "nothing more"})`, () => {
  test.skipIf(findChromium() === null)(
    "and the routes appear on the built-in page (skipped without Chromium)",
    async () => {
      const internet = await startInternet()
      const coturn = await startCoturn(internet, ["--lt-cred-mech", `--user=${turnUser.username}:another`])
      const site = await buildSite("gather")
      configure(site, { iceServers: [{ urls: stunUrls }, { urls: turnUrls, ...turnUser }] })
      const { url } = await startMeet(internet, site, "--room-quota", "0")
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
      await checkWidth(guest, "guest")
      assert.deepEqual(await barriers(guest, "the diagnosis"), [])
      await host.locator("dialog [data-causes='strict-nat-there turn-refused']").waitFor()
      await checkWidth(host, "invitation")
      await press(host, "Continue")
      await sitDown(host)
      await host.locator(".host-line [data-diagnosis=turn-refused]").waitFor()
      await checkWidth(host, "host")

      await coturn.kill()
      await startCoturn(internet)
      await entered(guest)
      await host.locator(".nodes summary").click()
      await host.locator(".nodes tr[data-route=turn]", { hasText: /via TURN.*ms/ }).waitFor()
      await host.locator("[data-diagnosis]").first().waitFor({ state: "detached" })
      await checkWidth(host, "routes")
    }
  )
})
