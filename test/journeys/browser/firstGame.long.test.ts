/** Follows docs/first-game.md: the `blank` template with the tutorial's files, between two tabs and on a server. */
import { strict as assert } from "node:assert"
import { cpSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, onTestFinished, test } from "vitest"
import { complete, root } from "../process/commands.ts"
import { eventually, Run, temporaryDirectory } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { configure, entered, press, startBrowser, startGame, timeouts } from "./tabs.ts"
import { crash, installTemplate } from "./templateProject.ts"

const createProject = async (): Promise<string> => {
  const project = await installTemplate("blank")
  cpSync(join(root, "docs/examples/first-game"), project, { recursive: true })
  return project
}

/** Runs the project's own `hostless`, and returns the first address that it prints. */
const start = async (project: string, args: ReadonlyArray<string>, env: Record<string, string> = {}) => {
  const run = new Run(args, env, ["setsid", "env", "-C", project, join(project, "node_modules/.bin/hostless")])
  onTestFinished(() => crash(run))
  return { run, link: await eventually("an address", async () => /http:\S+(?=\s)/.exec(run.stdout)?.[0] ?? null) }
}

const shows = (page: Page, name: string | RegExp): Promise<void> => page.getByRole("heading", { name }).waitFor()

/** Starts a match, in which Ada's turn passes to Bo. */
const begin = async (ada: Page, bo: Page): Promise<void> => {
  for (const page of [ada, bo]) {
    await shows(page, "2 in the lobby")
    await press(page, "Ready")
  }
  await shows(ada, "Your turn")
  await ada.getByText(/\d+ s left/).waitFor()
  await press(bo, "Roll one")
  await bo.getByText("It is not your turn.").waitFor()
  await press(ada, "Bank")
  await shows(bo, "Your turn")
}

const summaryOf = async (page: Page): Promise<string> =>
  (await page.locator("h1, body > p[role]").allInnerTexts()).join()

/** Rolls once and banks on each turn. The turn timer may refuse a move, which only delays the end. */
const playToTheEnd = async (pages: ReadonlyArray<Page>): Promise<void> => {
  await eventually("a winner", async () => {
    for (const page of pages) {
      const summary = await summaryOf(page)
      if (summary.includes("wins!")) return true
      if (summary.includes("Your turn")) await press(page, summary.includes("Pot: 0.") ? "Roll two" : "Bank")
    }
    return null
  }, { timeoutMs: 300_000 })
  for (const page of pages) await shows(page, /Player \d wins!/)
}

test("the tutorial's game passes its tests and a simulation", async () => {
  const project = await createProject()
  assert.match(await complete(project, "npm", "test"), /2 passed/)
  await complete(project, "npm", "run", "simulate", "--", "--seed", "1", "--duration", "15s")
})

describe.skipIf(findChromium() === null)("the tutorial's game (skipped without Chromium)", () => {
  test("is played between two tabs, and outlives the first", async () => {
    const project = await createProject()
    await complete(project, "npm", "run", "build:web")
    configure(join(project, "dist-web"), { timeouts })
    const { link } = await start(project, ["meet", "dist-web", "--ip", "127.0.0.1", "--port", "0"])
    const open = await startBrowser()
    const ada = await open(link)
    const invitation = await startGame(ada.page)
    await shows(ada.page, "1 in the lobby")
    const bo = await open(invitation)
    await entered(bo.page)
    await begin(ada.page, bo.page)
    await ada.page.close()
    // Both turns run out on the new host.
    await bo.page.getByRole("heading", { name: "Your turn" }).waitFor({ state: "hidden" })
    await shows(bo.page, "Your turn")
    assert.deepEqual([...ada.errors, ...bo.errors], [])
  })

  test("is played to its end on a server, through a restart", async () => {
    const project = await createProject()
    await complete(project, "npm", "run", "build")
    const env = { XDG_STATE_HOME: temporaryDirectory() }
    const serve = () => start(project, ["serve", "game.ts", "--app", "dist"], env)
    const first = await serve()
    const { link } = first
    const open = await startBrowser()
    const ada = await open(link)
    await shows(ada.page, "1 in the lobby")
    const bo = await open(link)
    await begin(ada.page, bo.page)
    await crash(first.run)
    await serve()
    // A move that the pages send while they reconnect would wait, and pile up behind the next ones.
    for (const { page } of [ada, bo]) {
      await page.reload()
      await shows(page, /turn$/)
    }
    await playToTheEnd([ada.page, bo.page])
  })
})
