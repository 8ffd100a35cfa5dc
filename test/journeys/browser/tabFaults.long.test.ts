/** What players see of a suspended room, in the built-in page and in each app template. */
import { join } from "node:path"
import type { Page } from "playwright-core"
import { assert, describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { complete } from "../process/commands.ts"
import { projectWith } from "../process/gameFile.ts"
import { node, program } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { configure, noSuspicion, press, serveStatic, startBrowser, startGame, timeouts } from "./tabs.ts"
import { copyTemplate } from "./templatePages.ts"
import { edit } from "./templateProject.ts"

/** The rule of `sound`, which loops while its Worker is marked as broken. */
const loopIn = (rule: string): string =>
  `${rule}: (...given) => { while (globalThis.isBroken) globalThis.hasLooped = true; return sound.${rule}(...given) }`

const setBroken = (page: Page, isBroken: boolean) => page.workers()[0]!.evaluate(`globalThis.isBroken = ${isBroken}`)

const giveName = async (page: Page): Promise<void> => {
  const field = page.getByRole("textbox", { name: "name" })
  await field.fill("Ada")
  await field.press("Enter")
}

const openSite = async (project: string, file: string) => {
  await complete(project, node, program, "build", file)
  const site = join(project, "dist-web")
  configure(site, { timeouts: { ...timeouts, ...noSuspicion, ruleTimeoutMs: 500 } })
  const open = await startBrowser()
  return { ...await open(await serveStatic(site)), open }
}

const openTemplate = (template: string, rule: string) => {
  const project = copyTemplate(template)
  // A match needs only one player, so that the first one who is ready starts it.
  const looping = `const looping = (sound) => game({
    ...sound,
    ...sound.players.min && { players: { ...sound.players, min: 1 } },
    ${loopIn(rule)}
  })`
  edit(join(project, "game.ts"), "export default game(", `${looping}\nexport default looping(`)
  return openSite(project, "./game.ts")
}

const status = (page: Page, state: string) =>
  page.locator(`#status[data-state=${state}]`).waitFor({ state: "attached" })

const startAgain = async (page: Page): Promise<void> => {
  const message = page.locator(".halt, #fault", { hasText: "The game is paused" })
  await message.waitFor()
  assert.equal(await page.locator("[data-notice=fault]").count(), 0)
  await setBroken(page, false)
  await press(page, "Start again")
  await message.waitFor({ state: "hidden" })
}

describe.skipIf(findChromium() === null)("a suspended game is started again (skipped without Chromium)", () => {
  test("by a newcomer in the built-in page", async () => {
    const source = `import { game, Gather, withoutDraft } from "hostless/games"
      const sound = Gather.definition
      const { join } = { ${loopIn("join")} }
      export default game({ ...sound, name: "bug", join: withoutDraft(join) })`
    const { errors, page } = await openSite(projectWith({ "game.mjs": source }), "./game.mjs")
    await startGame(page)
    await page.locator(".lamp-up").first().waitFor({ state: "attached" })
    await setBroken(page, true)
    await giveName(page)
    await startAgain(page)
    await page.locator(".side", { hasText: "Ada" }).waitFor()
    assert.deepEqual(errors, [])
  })

  test("by a newcomer in the arena", async () => {
    const { errors, page } = await openTemplate("arena", "join")
    await startGame(page)
    await status(page, "connected")
    await setBroken(page, true)
    await giveName(page)
    await startAgain(page)
    await page.locator("#scores .self").waitFor()
    assert.deepEqual(errors, [])
  })

  test.each(soaked(["cards"], ["duel", "cards"]))("in the template %s", async (template) => {
    const { errors, page } = await openTemplate(template, "setup")
    for (const step of template === "cards" ? [giveName, startGame] : [startGame, giveName]) await step(page)
    await page.locator("#lobby, .roster li").waitFor()
    await setBroken(page, true)
    await press(page, template === "duel" ? "Easy bot" : "Ready")
    await status(page, "suspended")
    await startAgain(page)
    await status(page, "connected")
    assert.deepEqual(errors, [])
  })

  test("by a phone at a party, but not by its TV", async () => {
    const tv = await openTemplate("party", "setup")
    await press(tv.page, "Start a game on this TV")
    await status(tv.page, "connected")
    const phone = await tv.open(tv.page.url())
    await giveName(phone.page)
    await status(phone.page, "connected")
    await setBroken(tv.page, true)
    await press(phone.page, "Ready")
    await status(tv.page, "suspended")
    await setBroken(tv.page, false)
    assert.equal(await tv.page.locator("#fault button").count(), 0)
    await startAgain(phone.page)
    await status(tv.page, "connected")
    assert.deepEqual([...tv.errors, ...phone.errors], [])
  })
})
