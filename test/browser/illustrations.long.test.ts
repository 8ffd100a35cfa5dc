/** Makes the pictures in the docs. `npm run illustrations` writes them in place, and other runs write to `test-results`. */
import { writeFileSync } from "node:fs"
import type { Page } from "playwright-core"
import { assert, describe, it, onTestFinished } from "vitest"
import * as Replay from "../../src/core/replay/Replay.ts"
import { Gather } from "../../src/games/Gather.ts"
import { history } from "../../src/simulation/BotMatch.ts"
import { Lan, Run, sleep, temporaryDirectory } from "../process/nodes.ts"
import { browsing, join, until } from "./browsing.ts"
import { findChromium, launch } from "./chromium.ts"
import { arrived, startLab } from "./labPage.ts"
import { clickVisibly, hasFfmpeg, record } from "./recording.ts"

const below = process.env["npm_lifecycle_event"] === "illustrations" ? "" : "test-results/"

const scenes: Record<string, readonly [address: () => Promise<string>, pose: (page: Page) => Promise<unknown>]> = {
  "docs/images/lab.png": [async () => `${await startLab()}#chapter=10-older-terms&step=5`, arrived],
  "docs/images/gather.png": [
    () => {
      const lan = new Lan()
      return Promise.all(["ada", "bo", "cy"].map((name) => lan.start({ name, bots: 1 }))).then(([{ page }]) => page)
    },
    (page) => join(page).then(() => until(page, ({ banner, view }) => view!.clock > 720 && banner === null))
  ],
  "docs/images/replay.png": [() => {
    const path = `${temporaryDirectory()}/match`
    writeFileSync(path, Replay.encode(Gather, Replay.of(Gather, history(Gather, 4, 3_600))))
    return new Run(["replay", "watch", path, "--headless", "--http-port", "0"]).firstLine()
  }, async (page) => {
    await page.locator(".replay-mark-host").first().waitFor()
    await page.keyboard.press("End")
    await until(page, ({ view }) => view?.clock === 3_600)
    await page.keyboard.press("ArrowLeft")
  }],
  "docs/images/event-relay.png": [
    () => new Run(["demo", "relay"], { GAME_IP: new Lan().nextAddress() }).firstLine(),
    () => sleep(5_000)
  ]
}

describe.skipIf(findChromium() === null)("illustrations", () => {
  const { open } = browsing()
  it.each(Object.entries(scenes))("%s", async (path, [address, pose]) => {
    const { errors, page } = await open(await address(), { viewport: { width: 1280, height: 800 } })
    await pose(page)
    await sleep(1_000)
    await page.screenshot({ path: below + path })
    assert.isEmpty(errors)
  })
})

describe.skipIf(findChromium() === null || !hasFfmpeg())("animations (need ffmpeg)", () => {
  const path = "docs/images/failover.gif"
  it(path, async () => {
    const url = await new Run(["demo", "failover", "--headless"]).firstLine()
    const browser = await launch()
    onTestFinished(() => browser.close())
    const page = await browser.newPage({ viewport: { width: 1_040, height: 590 } })
    // Without a graphics card, the 2D canvas draws many more frames a second than WebGL.
    await page.addInitScript(() => Reflect.deleteProperty(window, "WebGLRenderingContext"))
    page.setDefaultTimeout(120_000)
    await page.goto(url)
    await page.locator(".canvas canvas").waitFor()
    await until(page, ({ banner, view }) => view!.clock > 480 && banner === null)
    await record(page, below + path, async () => {
      await sleep(1_200)
      await clickVisibly(page.locator(".demo .primary:enabled"))
      await page.locator(".demo-good").waitFor()
      await page.locator(".demo .primary:enabled").waitFor()
      await sleep(1_500)
    })
  })
})
