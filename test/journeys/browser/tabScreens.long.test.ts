/** The screens of a static site, on a computer and a phone. */
import { Redacted } from "effect"
import { build } from "esbuild"
import { strict as assert } from "node:assert"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import * as Invitation from "../../../src/protocol/Invitation.ts"
import { english } from "../../../src/showcase/page/words/English.ts"
import { root } from "../process/commands.ts"
import { eventually, temporaryDirectory } from "../process/nodes.ts"
import { barriers } from "./axe.ts"
import { join as sitDown, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import {
  buildSite,
  card,
  configure,
  entered,
  insecureHost,
  press,
  serveStatic,
  startBrowser,
  startGame,
  startRelay
} from "./tabs.ts"

const screens = { desktop: { width: 1280, height: 800 }, phone: { width: 375, height: 667 } }

/** Waits for a card, and checks that it fits each screen. */
const show = async (page: Page, name: string): Promise<void> => {
  await card(page, name)
  for (const [screen, size] of Object.entries(screens)) {
    await page.setViewportSize(size)
    await page.emulateMedia({ colorScheme: screen === "phone" ? "dark" : "light" })
    const overflow = await page.locator("#hostless-shell dialog").evaluate((one) => one.scrollWidth - one.clientWidth)
    assert.equal(overflow, 0, `${name} is too wide for a ${screen}`)
  }
}

const speaking = (language: string) => ({
  prepare: (page: Page) =>
    page.addInitScript(`Object.defineProperty(navigator, "languages", { value: ["${language}"] })`)
})

/** With only relayed routes allowed and no TURN server, no route exists, as behind a strict firewall. */
const walled = {
  prepare: (page: Page) =>
    page.addInitScript(`RTCPeerConnection = class extends RTCPeerConnection {
      constructor(options) { super({ ...options, iceTransportPolicy: "relay" }) }
    }`)
}

const unusedLink = (url: string): string => `${url}#join=${Redacted.value(Invitation.create())}`

describe.skipIf(findChromium() === null)("a static site's screens (skipped without Chromium)", () => {
  test("start, invite, and explain why a player cannot connect", async () => {
    const relay = await startRelay("--room-quota", "0")
    const url = await serveStatic(await buildSite("gather", "--relay", relay.url), insecureHost)
    const open = await startBrowser()
    const { page } = await open(url)
    await show(page, "start")
    assert.deepEqual(await barriers(page, "start"), [])
    await press(page, "Start a game")
    const isPainted = (canvas: HTMLCanvasElement) => canvas.getContext("2d")!.getImageData(0, 0, 1, 1).data[3] === 255
    await eventually(
      "the QR code",
      async () => await page.locator("#hostless-shell canvas").evaluate(isPainted) || null
    )
    await show(page, "invitation")
    const link = await page.locator("#hostless-shell input").inputValue()
    assert.equal(page.url(), link)
    await page.keyboard.press("Escape")
    await entered(page)

    // A node that never starts keeps its first step on the screen.
    const stuck = "Worker.prototype.postMessage = () => {}"
    const { page: slow } = await open(link, { prepare: (one) => one.addInitScript(stuck) })
    await slow.locator("li.current", { hasText: "Loading the game" }).waitFor()
    await show(slow, "joining")
    await slow.close()

    const { page: guest } = await open(link, walled)
    await guest.locator("dialog [data-diagnosis=no-stun]").waitFor()
    await show(guest, "unreachable")
  })

  test("an app's invitation shows the routes, and why a player cannot connect", async () => {
    const app = temporaryDirectory()
    const contents = `import { connect } from "./src/browser/client/index.ts"
      import { Gather } from "./src/entries/games.ts"
      connect({ game: Gather })`
    await build({ stdin: { contents, resolveDir: root }, outfile: join(app, "app.js"), bundle: true, format: "esm" })
    writeFileSync(join(app, "index.html"), `<!doctype html><script type="module" src="app.js"></script>`)
    const open = await startBrowser()
    const { page } = await open(await serveStatic(await buildSite("gather", "--app", app)))
    const link = await startGame(page)
    await open(link)
    const { page: guest } = await open(link, walled)
    await guest.locator("dialog [data-diagnosis=no-stun]").waitFor()
    await press(page, "Invite")
    await page.locator("dialog [data-diagnosis=no-stun]").waitFor()
    assert.equal(await page.locator(".notice [data-diagnosis]").count(), 0, "the notice is for a tab's own problems")
    await page.getByText("Connection details").click()
    await page.locator("li[data-route=direct]", { hasText: /\d ms/ }).waitFor()
  })

  test("a guest reports that nobody is there, founds nothing, and joins when the founder returns", async () => {
    const open = await startBrowser()
    const { page } = await open(await serveStatic(await buildSite("gather")))
    await show(page, "start")
    await press(page, "Start a game")
    await show(page, "invitation")
    await press(page, "Continue")
    await entered(page)
    await until(page, ({ view }) => view)
    const link = page.url()
    // The guest takes its own slot while the founder's is locked, and cannot find it until the founder has gone.
    const deaf =
      "if (!sessionStorage.heard) BroadcastChannel.prototype.postMessage = BroadcastChannel.prototype.addEventListener = () => {}; sessionStorage.heard = 1"
    const { page: guest } = await open(link, { prepare: (one) => one.addInitScript(deaf) })
    await guest.locator("li.current", { hasText: "Looking for players" }).or(guest.getByText("Waiting for your friend"))
      .waitFor()
    await page.close()
    await guest.reload()
    await show(guest, "nobody")
    assert.equal(await guest.evaluate("__hostless.view"), null)
    await open(link)
    await entered(guest)
  })

  test("the moderator's lock survives a reload, and a removed tab is told", async () => {
    const open = await startBrowser()
    const { page } = await open(await serveStatic(await buildSite("gather")))
    const link = await startGame(page)
    await sitDown(page)
    const { page: guest } = await open(link)
    await entered(guest)
    await page.locator(".nodes summary").click()
    await press(page, english.members.open)
    await press(page, english.charge.remove)
    await press(page, english.members.removeForSure)
    await show(guest, "refused")
    await page.reload()
    await entered(page)
    await card((await open(link)).page, "refused")
  })

  test("name a dead relay, a damaged link and a damaged site, in the player's language", async () => {
    const { relay, url: relayUrl } = await startRelay()
    await relay.kill()
    const site = await buildSite("gather", "--relay", relayUrl)
    const url = await serveStatic(site)
    const open = await startBrowser()
    const { page } = await open(unusedLink(url), speaking("de"))
    await show(page, "no-relay")
    await press(page, "Neues Spiel starten")
    await card(page, "start")
    await page.close()

    const { page: typed } = await open(unusedLink(url).slice(0, -1), speaking("es"))
    await show(typed, "invalid")
    await typed.close()

    configure(site, { relays: "wss://relay.example" })
    const { page: broken } = await open(url)
    await show(broken, "stopped")
    await broken.getByText(`"relays" must be a list of URLs.`).waitFor()
    writeFileSync(join(site, "hostless.json"), "{}")
    await press(broken, "Reload")
    await card(broken, "start")
  })
})
