/** `npm run illustrations`: regenerates the images in the docs. It needs Chromium and ffmpeg. */
import { writeFileSync } from "node:fs"
import type { Page } from "playwright-core"
import { assert, describe, it, onTestFinished } from "vitest"
import * as Replay from "../../../src/core/diagnosis/replay/Replay.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import { history } from "../../../src/tools/simulation/BotMatch.ts"
import { Lan, Run, sleep, temporaryDirectory } from "../process/nodes.ts"
import { browsing, join, until } from "./browsing.ts"
import { launch } from "./chromium.ts"
import * as Inspector from "./inspector.ts"
import { arrived, startLab } from "./labPage.ts"
import { phoneSize, playParty, tvSize } from "./partyTemplate.ts"
import { clickVisibly, record } from "./recording.ts"
import { desktop } from "./templateApp.ts"
import { againstBots } from "./templateBots.ts"
import { startDevServer } from "./templateProject.ts"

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

describe("illustrations", () => {
  const { open } = browsing()
  it("docs/images/inspector.png", async ({ task }) => {
    const { page } = await open(await Inspector.inspectTemplate("cards"), { ...Inspector.desktop, colorScheme: "dark" })
    await Inspector.drawCards(await Inspector.startMatch(page, ["Ada", "Bo", "Cleo"]), 9)
    for (let moves = 5; moves > 0; moves--) await Inspector.press(page, "Previous move")
    await page.locator(".later").nth(4).waitFor()
    await page.getByRole("treeitem", { name: "hands:" }).click()
    await sleep(2_000)
    await page.screenshot({ path: task.name })
  })

  it.each(Object.entries(scenes))("%s", async (path, [address, pose]) => {
    const { errors, page } = await open(await address(), { viewport: { width: 1280, height: 800 } })
    await pose(page)
    await sleep(1_000)
    await page.screenshot({ path })
    assert.isEmpty(errors)
  })
})

describe("templates", () => {
  const { open } = browsing()

  it.each(
    [
      ["docs/images/arena.png", "arena"],
      ["docs/images/cards.png", "cards"],
      ["docs/images/duel.png", "duel"],
      ["docs/images/swarm.png", "swarm"]
    ] as const
  )("%s", async (path, template) => {
    const { page } = await open(await startDevServer(template), desktop)
    await againstBots[template](page)
    await page.screenshot({ path, animations: "disabled" })
  })

  it("docs/images/party.png", async () => {
    const url = await startDevServer("party")
    await playParty({
      open: async (who, link = url) =>
        (await open(link, who === "TV" ? { viewport: tvSize } : { viewport: phoneSize, hasTouch: true })).page,
      needsAdmission: false,
      kill: async (_host, tv) => tv,
      onGuesses: (tv) => tv.screenshot({ path: "docs/images/party.png", animations: "disabled" })
    })
  })
})

describe("animations", () => {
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
    await record(page, path, async () => {
      await sleep(1_200)
      await clickVisibly(page.locator(".demo .primary:enabled"))
      await page.locator(".demo-good").waitFor()
      await page.locator(".demo .primary:enabled").waitFor()
      await sleep(1_500)
    })
  })
})
