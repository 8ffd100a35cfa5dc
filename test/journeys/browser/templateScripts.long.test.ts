/** The npm scripts with which a developer works on an app template. */
import { strict as assert } from "node:assert"
import { describe, onTestFinished, test } from "vitest"
import { complete } from "../process/commands.ts"
import { Lan } from "../process/nodes.ts"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { press } from "./tabs.ts"
import { desktop } from "./templateApp.ts"
import { againstBots } from "./templateBots.ts"
import { crash, installTemplate, startDevServer } from "./templateProject.ts"

test.each(["arena", "blank", "cards", "duel", "party", "swarm"])(
  "%s passes its tests and a simulation",
  async (template) => {
    const project = await installTemplate(template)
    assert.match(await complete(project, "npm", "test"), /[1-9]\d* passed/)
    await complete(project, "npm", "run", "simulate", "--", "--seed", "1", "--duration", "15s")
  }
)

describe.skipIf(findChromium() === null)("npm run dev and npm start (skipped without Chromium)", () => {
  const { open } = browsing()

  test("blank plays between two pages, and shows a refusal", async () => {
    const url = await startDevServer("blank")
    const [ada, bo] = [await open(url, desktop), await open(url, desktop)]
    await press(ada.page, "Add 3")
    await bo.page.getByText("3 of 21").waitFor()
    await press(ada.page, "Add 1")
    await ada.page.getByText("It is not your turn").waitFor()
    await press(bo.page, "Add 2")
    await ada.page.getByText("5 of 21").waitFor()
    assert.deepEqual([...ada.errors, ...bo.errors], [])
  })

  test("blank keeps its game through a restart of npm start", async () => {
    const [project, lan] = [await installTemplate("blank"), new Lan()]
    await complete(project, "npm", "run", "build")
    const launcher = ["setsid", "npm", "start", "--silent", "--prefix", project, "--"] as const
    const options = { launcher, command: [], address: lan.nextAddress() }
    onTestFinished(async () => void await Promise.all(lan.nodes.map(crash)))
    const first = await lan.start(options)
    const [ada, bo] = [await open(first.page, desktop), await open(first.page, desktop)]
    await press(ada.page, "Add 3")
    await bo.page.getByText("3 of 21").waitFor()
    await crash(first)
    await lan.start(options)
    await press(bo.page, "Add 2")
    await ada.page.getByText("5 of 21").waitFor()
  })

  test.each(["arena", "cards", "swarm"] as const)("%s plays against bots", async (template) => {
    const { errors, page } = await open(await startDevServer(template), desktop)
    await againstBots[template](page)
    assert.deepEqual(errors, [])
  })

  test("duel plays a match and a rematch against a bot, with sound", async () => {
    const { errors, page } = await open(await startDevServer("duel"), desktop)
    await page.evaluate(() => {
      const { start } = AudioScheduledSourceNode.prototype
      AudioScheduledSourceNode.prototype.start = function() {
        document.body.dataset["sounded"] = ""
        start.call(this)
      }
    })
    await againstBots.duel(page)
    await page.locator("body[data-sounded]").waitFor({ state: "attached" })
    await page.getByText("Network").click()
    await page.getByText(/ticks predicted \d+\s*corrections\/s \d+/).waitFor()
    await page.getByRole("heading", { name: /wins$/ }).waitFor()
    await press(page, "Rematch")
    await page.getByText("Round 1").waitFor()
    assert.deepEqual(errors, [])
  })
})
