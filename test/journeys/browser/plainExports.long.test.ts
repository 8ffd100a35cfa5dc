/** A page that imports a constant and a helper from its game's file. */
import { strict as assert } from "node:assert"
import { appendFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, onTestFinished, test } from "vitest"
import { complete } from "../process/commands.ts"
import { eventually, Lan, node, program, Run } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { press, serveStatic, startBrowser, startGame } from "./tabs.ts"
import { buildApp, copyTemplate } from "./templatePages.ts"
import { crash, edit } from "./templateProject.ts"

const makeProject = (): string => {
  const project = copyTemplate("blank")
  const game = join(project, "game.ts")
  edit(game, "state.count >= 21", "state.count >= goal.count")
  appendFileSync(
    game,
    `export const goal: { count: number } = { count: 21 }
    export const progress = (count: number): string => (goal.count - count) + " to go"
    Object.assign(globalThis, { hasRules: true })`
  )
  const main = join(project, "src/main.ts")
  edit(main, "import game from", "import game, { goal, progress } from")
  edit(main, "count >= 21", "count >= goal.count")
  edit(main, /`[^`]* of 21`/, "progress(count)")
  return project
}

const playsWithoutRules = async (page: Page): Promise<void> => {
  await press(page, "Add 3")
  await page.getByText("18 to go").waitFor()
  assert.equal(await page.evaluate("globalThis.hasRules"), undefined)
}

describe.skipIf(findChromium() === null)("plain exports leave the rules out of the page (needs Chromium)", () => {
  test("of a server", async () => {
    const project = makeProject()
    await buildApp(project)
    const command = ["serve", "--game", join(project, "dist-node/main.js"), "--app", join(project, "dist")]
    const [server, open] = await Promise.all([new Lan().start({ command, address: "127.0.0.1" }), startBrowser()])
    await playsWithoutRules((await open(server.page)).page)
  })

  test("of a site", async () => {
    const project = makeProject()
    await complete(project, node, program, "build", "./game.ts")
    const { page } = await (await startBrowser())(await serveStatic(join(project, "dist-web")))
    await startGame(page)
    await playsWithoutRules(page)
  })

  test("of the dev server, which follows their changes", async () => {
    const project = makeProject()
    const launcher = ["setsid", node, join(project, "node_modules/vite/bin/vite.js")] as const
    const vite = new Run([project, "--host", "127.0.0.1", "--port", "0"], {}, launcher)
    onTestFinished(() => crash(vite))
    const url = await eventually("Vite's address", async () => /http:\S+/.exec(vite.stdout)?.[0] ?? null)
    const { page } = await (await startBrowser())(url)
    await playsWithoutRules(page)
    edit(join(project, "game.ts"), "{ count: 21 }", "{ count: 30 }")
    await page.getByText("27 to go").waitFor()
  })
})
