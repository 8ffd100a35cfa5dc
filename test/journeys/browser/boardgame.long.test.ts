/** The boardgame.io example's unchanged game and React board, behind its lobby and behind the `multiplayer` option alone. */
import { strict as assert } from "node:assert"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { describe, onTestFinished, test } from "vitest"
import { complete, root } from "../process/commands.ts"
import { projectWith } from "../process/gameFile.ts"
import { relaxed } from "../process/machine.ts"
import { agreed, eventually, Lan, node, program, Run, split, untilAll } from "../process/nodes.ts"
import { withoutMajority } from "../process/peers.ts"
import { browsing, type Opened } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { configure, press, serveStatic, startBrowser, startGame, timeouts } from "./tabs.ts"
import { buildApp, say } from "./templatePages.ts"

const example = join(root, "docs/examples/boardgame")

/** Shows a board for each `player` in the query. */
const direct = `
import { Client } from "boardgame.io/react"
import { Hostless } from "hostless/boardgame"
import { StrictMode } from "react"
import { createRoot } from "react-dom/client"
import { Board } from "./Board.tsx"
import game from "./game.ts"
import { HighCard } from "./HighCard.ts"

const query = new URLSearchParams(location.search)
const onError = ({ message }) => document.body.append(message)
const Match = Client({ game: HighCard, board: Board, debug: false, multiplayer: Hostless({ game, name: query.get("name"), onError }) })
createRoot(document.body.appendChild(document.createElement("div"))).render(
  <StrictMode>{query.getAll("player").map((id) => <Match key={id} matchID="friday" playerID={id} />)}</StrictMode>
)`

const apps = ["direct", "lobby"] as const
type App = typeof apps[number]

const projectOf = (app: App): string => {
  const files = Object.fromEntries(
    readdirSync(example).map((name) => [name, readFileSync(join(example, name), "utf8")])
  )
  const packages = ["boardgame.io", "qrcode", "react", "react-dom", "vite"]
  return projectWith({ ...files, ...app === "direct" && { "main.tsx": direct } }, ...packages)
}

const withQuery = (link: string, query: string): string => Object.assign(new URL(link), { search: query }).href

const sitDown = async (page: Page, name: string): Promise<void> => {
  await page.getByLabel("Your name").fill(name)
  await page.getByLabel("Table").fill("friday")
  await press(page, "Sit down")
}

const handOf = async (page: Page): Promise<ReadonlyArray<string>> => {
  await page.locator(".hand button").first().waitFor()
  return page.locator(".hand button").allTextContents()
}

/** Waits for the player's turn, and then until the other player sees that it is over. */
const lay = async (page: Page, other: Page): Promise<void> => {
  await page.getByRole("heading", { name: "Your turn" }).waitFor()
  await page.locator(".hand button").first().click()
  await other.getByRole("heading", { name: /Your turn|Won by/ }).waitFor()
}

/** Plays two tricks, calls `fail`, and finishes the match with the pages that it returns. */
const playThrough = async (ada: Page, bo: Page, fail: () => Promise<readonly [Page, Page]>): Promise<void> => {
  const hands = [await handOf(ada), await handOf(bo)] as const
  assert.equal(new Set(hands.flat()).size, 10)
  await ada.locator(".players li", { hasText: "Bo: 0 tricks" }).waitFor()
  for (let trick = 0; trick < 2; trick++) {
    await lay(ada, bo)
    await lay(bo, ada)
  }
  await say(ada, "Good luck")
  await bo.getByText("Ada: Good luck").waitFor()

  const [first, second] = await fail()
  assert.deepEqual([await handOf(first), await handOf(second)], hands.map((hand) => hand.slice(2)))
  for (let trick = 2; trick < 5; trick++) {
    await lay(first, second)
    await lay(second, first)
  }
  const adaTricks = hands[0].filter((card, at) => Number(card) > Number(hands[1][at])).length
  await say(second, "Good game")
  for (const page of [first, second]) {
    await page.getByRole("heading", { name: `Won by ${adaTricks > 2 ? "Ada" : "Bo"}` }).waitFor()
    await page.getByText(`Ada: ${adaTricks} tricks`).waitFor()
    await page.getByText("Bo: Good game").waitFor()
    assert.deepEqual(await page.locator(".chat li").allTextContents(), ["Ada: Good luck", "Bo: Good game"])
  }
}

describe.skipIf(findChromium() === null)("a boardgame.io game (skipped without Chromium)", () => {
  const { open: openPage } = browsing({ webgl: false })

  test.each(apps)("plays through a killed server: %s", async (app) => {
    const project = projectOf(app)
    await buildApp(project)
    const command = [
      "serve",
      "--game",
      join(project, "game.ts"),
      "--app",
      join(project, "dist"),
      "--share",
      "--no-preempt",
      ...withoutMajority
    ]
    const nodes = await new Lan().startAll(3, { command, env: relaxed() })
    const { host, others } = split(nodes, await untilAll("one host", nodes, agreed))
    const enter = async (link: string, name: string, player: number): Promise<Opened> => {
      const tab = await openPage(withQuery(link, `name=${name}&player=${player}`))
      if (app === "lobby") await sitDown(tab.page, name)
      await handOf(tab.page)
      return tab
    }
    const ada = await enter(host.page, "Ada", 0)
    if (app === "direct") {
      const eve = await openPage(withQuery(others[0]!.page, "name=Eve&player=0"))
      await eve.page.getByText("Player 0 is already taken by Ada.").waitFor()
      await eve.page.close()
    }
    const bo = await enter(others[0]!.page, "Bo", 1)
    await playThrough(ada.page, bo.page, async () => {
      host.signal("SIGKILL")
      await untilAll("a new host", others, agreed)
      const again = await bo.page.context().newPage()
      await bo.page.close()
      await ada.page.getByText("Bo (away)").waitFor()
      await again.goto(withQuery(others[0]!.page, "name=Bo&player=1"))
      if (app === "lobby") await sitDown(again, "Bo")
      return [ada.page, again]
    })
    assert.deepEqual([...ada.errors, ...bo.errors].filter((error) => !error.includes("net::ERR_")), [])
  })

  test.each(apps)("plays through a closed hosting tab: %s", async (app) => {
    const project = projectOf(app)
    await complete(project, node, program, "build", "./game.ts")
    const site = join(project, "dist-web")
    configure(site, { timeouts })
    const open = await startBrowser()
    const founder = await open(withQuery(await serveStatic(site), "name=Ada&player=0"))
    if (app === "lobby") await founder.page.locator("#hostless-shell input").fill("Ada")
    const link = await startGame(founder.page)
    if (app === "lobby") await sitDown(founder.page, "Ada")
    await handOf(founder.page)
    const bo = await open(withQuery(link, "name=Bo&player=1"))
    if (app === "lobby") await sitDown(bo.page, "Bo")
    await playThrough(founder.page, bo.page, async () => {
      await founder.page.close()
      await bo.page.getByText("Ada (away)").waitFor()
      return [(await open(withQuery(link, "name=Ada&player=0"))).page, bo.page]
    })
    assert.deepEqual([...founder.errors, ...bo.errors], [])
  })

  test("has two players in one page under Vite's dev server, who keep their seats through a reload", async () => {
    const project = projectOf("direct")
    const args = [join(project, "node_modules/vite/bin/vite.js"), project, "--host", "127.0.0.1", "--port", "0"]
    const vite = new Run(args, {}, [node])
    onTestFinished(() => vite.signal("SIGTERM"))
    const link = await eventually("Vite's address", async () => /http:\S+/.exec(vite.stdout)?.[0] ?? null)
    const { errors, page } = await (await startBrowser())(withQuery(link, "name=Ada&player=0&player=1"))
    const cards = page.locator(".hand button")
    await cards.nth(9).waitFor()
    const dealt = await cards.allTextContents()
    await cards.first().click()
    await page.getByText(`On the table: ${dealt[0]}`).nth(1).waitFor()
    await page.reload()
    await cards.nth(8).waitFor()
    assert.deepEqual([await cards.allTextContents(), errors], [dealt.slice(1), []])
  })
})
