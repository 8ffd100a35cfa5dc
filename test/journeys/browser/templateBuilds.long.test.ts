/** Every template is installed, built and played by two players: on its server, and between tabs. */
import { strict as assert } from "node:assert"
import { readdirSync } from "node:fs"
import { join as path } from "node:path"
import type { Page } from "playwright-core"
import { describe, onTestFinished, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { complete, root } from "../process/commands.ts"
import { relaxed } from "../process/machine.ts"
import { Lan } from "../process/nodes.ts"
import { isPainted, join, until as untilKnown } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { enter, guess, pickWord } from "./partyTemplate.ts"
import { type AppTemplate, installScripted } from "./scriptedTemplates.ts"
import { configure, entered, press, serveStatic, startBrowser, startGame, type Tab, timeouts } from "./tabs.ts"
import { until } from "./templateApp.ts"
import { handOf, healthOn, sitDown } from "./templatePages.ts"
import { crash, installTemplate } from "./templateProject.ts"

interface Venue {
  /** Opens the game's first page, or this link. */
  readonly open: (link?: string) => Promise<Page>
  /** Leads two players into the same game. `greet` fills in the form that an app shows before it connects. */
  readonly meet: (greet?: (page: Page, name: string) => Promise<void>) => Promise<readonly [ada: Page, bo: Page]>
}

/** Ada steers in a square until Bo's page shows that her score has grown. */
const collect = async ({ meet }: Venue): Promise<void> => {
  const [ada, bo] = await meet()
  await sitDown(ada, "Ada")
  await sitDown(bo, "Bo")
  await bo.locator("#scores .self").waitFor()
  const score = async () => Number(await bo.locator("#scores li", { hasText: "Ada" }).locator("b").textContent())
  const before = await score()
  let turns = 0
  await until("Ada to score", async () => {
    await ada.keyboard.press(`Arrow${["Left", "Up", "Right", "Down"][Math.floor(turns++ / 3) % 4]}`, { delay: 500 })
    return await score() > before
  })
}

/** In each, one player's move changes the other's page. */
const plays: Readonly<Record<string, (venue: Venue) => Promise<void>>> = {
  arena: collect,
  blank: async ({ meet }) => {
    const [ada, bo] = await meet()
    await press(ada, "Add 3")
    await bo.getByText("3 of 21").waitFor()
    await press(bo, "Add 2")
    await ada.getByText("5 of 21").waitFor()
  },
  cards: async ({ meet }) => {
    const [ada, bo] = await meet(sitDown)
    await ada.locator(".roster li").nth(1).waitFor()
    for (const page of [ada, bo]) await press(page, "Ready")
    const dealt = await handOf(ada)
    await press(ada, "Draw a card")
    await bo.locator(".moves", { hasText: "draws a card" }).waitFor()
    await ada.locator(".hand .card").nth(dealt.length).waitFor()
  },
  duel: async ({ meet }) => {
    const [ada, bo] = await meet()
    await sitDown(ada, "Ada")
    await sitDown(bo, "Bo")
    for (const page of [ada, bo]) await press(page, "Ready")
    await ada.locator("#bars").waitFor()
    const side = (await ada.locator(".fighter b").allTextContents()).indexOf("Ada")
    await until("Bo to hit", async () => {
      await bo.keyboard.press(side === 0 ? "ArrowLeft" : "ArrowRight", { delay: 300 })
      await bo.keyboard.press("KeyJ", { delay: 300 })
      return await healthOn(ada, side) < 100
    })
  },
  party: async ({ open }) => {
    const tv = await open()
    await press(tv, "Start a game on this TV")
    const link = (await tv.locator(".invite img").getAttribute("data-link"))!
    const seat = async (name: string): Promise<Page> => {
      const page = await open(link)
      await enter(page, name)
      await tv.locator(".people li", { hasText: name }).waitFor()
      return page
    }
    const [ada, bo] = [await seat("Ada"), await seat("Bo")]
    for (const page of [ada, bo]) await press(page, "Ready")
    await guess(bo, await pickWord(ada))
    await tv.getByText("Bo is picking a word…").waitFor()
  },
  swarm: collect,
  tick: async ({ meet }) => {
    const [ada, bo] = await meet()
    const seat = await join(ada, "Ada")
    await join(bo, "Bo")
    await isPainted(ada)
    await ada.keyboard.down("ArrowRight")
    await untilKnown(bo, ({ view }, own) => Object(view?.game).players[own]?.dx === 1, seat)
  }
}

const install = (template: string): Promise<string> =>
  ["blank", "tick"].includes(template) ? installTemplate(template) : installScripted(template as AppTemplate)

/** `invite` starts the game in the first page, and returns the link for the second. `arrive` waits for a page to join. */
const play = async (
  template: string,
  url: string,
  invite: (page: Page) => Promise<string>,
  arrive: (page: Page) => Promise<void>
): Promise<void> => {
  const openTab = await startBrowser()
  const tabs: Array<Tab> = []
  const open = async (link = url): Promise<Page> => {
    tabs.push(await openTab(link))
    return tabs.at(-1)!.page
  }
  await plays[template]!({
    open,
    meet: async (greet) => {
      const ada = await open()
      await greet?.(ada, "Ada")
      const bo = await open(await invite(ada))
      await greet?.(bo, "Bo")
      await Promise.all([ada, bo].map(arrive))
      return [ada, bo]
    }
  })
  assert.deepEqual(tabs.flatMap(({ errors }) => errors), [])
}

const templates = readdirSync(path(root, "program/templates"))

/** The suites leave out the builds that other files play. A new template is in neither list, so both of its builds are played. */
const except = (playedElsewhere: ReadonlyArray<string>): ReadonlyArray<string> =>
  soaked(templates.filter((template) => !playedElsewhere.includes(template)), templates)

describe.skipIf(findChromium() === null)("a template's build (skipped without Chromium)", () => {
  test.each(except(["arena", "blank", "cards", "duel"]))("%s plays on a server", async (template) => {
    const project = await install(template)
    await complete(project, "npm", "run", "build", "--if-present")
    const lan = new Lan()
    onTestFinished(async () => void await Promise.all(lan.nodes.map(crash)))
    const launcher = ["setsid", "npm", "start", "--silent", "--prefix", project, "--"] as const
    // The browser resolves no other address.
    const { page: url } = await lan.start({ launcher, command: [], address: "127.0.0.1", env: relaxed() })
    await play(template, url, async () => url, async () => {})
  })

  test.each(except(["blank", "cards", "party", "swarm"]))("%s plays between tabs", async (template) => {
    const project = await install(template)
    await complete(project, "npm", "run", "build:web")
    const site = path(project, "dist-web")
    configure(site, { timeouts })
    await play(template, await serveStatic(site), startGame, entered)
  })
})
