/** A player on a slow link whose own node is killed, in each of the built-in games. */
import type { Page } from "playwright-core"
import { assert, describe, it } from "vitest"
import { gatherRules } from "../../../src/showcase/games/gather/Field.ts"
import type { GatherView } from "../../../src/showcase/games/gather/Schemas.ts"
import type { PongView } from "../../../src/showcase/games/pong/Schemas.ts"
import type { RaftianView } from "../../../src/showcase/games/raftian/Schemas.ts"
import { relaxed, stopwatch } from "../process/machine.ts"
import { agreed, allVote, Lan, type RealNode, untilAll } from "../process/nodes.ts"
import { browsing, comes, isPainted, join, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { refuseOrigin } from "./fixture/server.ts"

const throttle = async (page: Page, kbitPerSecond: number): Promise<void> => {
  const devtools = await page.context().newCDPSession(page)
  const bytes = 1_000 * kbitPerSecond / 8
  await devtools.send("Network.enable")
  await devtools.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: 50,
    downloadThroughput: bytes,
    uploadThroughput: bytes
  })
}

interface Player {
  readonly page: Page
  readonly seat: number
}

const gameOf = <View>({ page }: Player): Promise<View> => known(page, ({ view }) => view!.game as View)

const startMatch = async (...pages: ReadonlyArray<Page>): Promise<void> => {
  for (const page of pages) await page.getByRole("button", { name: "I'm ready" }).click()
  await until(pages[0]!, ({ view }) => view!.match!.stage === "playing")
}

const attackKey = async (on: Player): Promise<string> =>
  `Digit${(await gameOf<RaftianView>(on)).cities[on.seat]!.place + 1}`

interface Game {
  readonly name: string
  readonly nodes: number
  /** Plays until Mia's score is one that a newcomer does not have. */
  readonly score: (mia: Player, bo: Player) => Promise<unknown>
  /** Waits for a moment from which the score stays the same for a while. */
  readonly lull?: (mia: Player) => Promise<unknown>
  /** In Pong this includes Bo's points, so that a point that Mia could not see shows too. */
  readonly scoreOf: (mia: Player) => Promise<unknown>
  readonly key: (bo: Player) => Promise<string>
}

const gather: Game = {
  name: "gather",
  nodes: 3,
  score: (mia) =>
    comes("Mia to collect a gem", async () => {
      const { gatherables, players, scoreboard } = await gameOf<GatherView>(mia)
      if (scoreboard[mia.seat]!.score > 0) return true
      const { x, y } = players[mia.seat]!
      const [dx, dy] = gatherables.map((gem) => [gem.x - x, gem.y - y] as const)
        .toSorted((a, b) => Math.hypot(...a) - Math.hypot(...b))[0]!
      const key = Math.abs(dx) > Math.abs(dy) ? dx > 0 ? "ArrowRight" : "ArrowLeft" : dy > 0 ? "ArrowDown" : "ArrowUp"
      await mia.page.keyboard.press(key, { delay: Math.max(Math.abs(dx), Math.abs(dy)) / gatherRules.speed * 1_000 })
      return false
    }),
  lull: ({ page, seat }) =>
    until(page, ({ inputs, view }, own) => {
      const { dx, dy } = (view!.game as GatherView).players[own!]!
      return inputs!.waiting === 0 && dx === 0 && dy === 0
    }, seat),
  scoreOf: async (mia) => (await gameOf<GatherView>(mia)).scoreboard[mia.seat]!.score,
  key: async () => "ArrowUp"
}

const pong: Game = {
  name: "pong",
  nodes: 3,
  score: async (mia, bo) => {
    await startMatch(mia.page, bo.page)
    await until(mia.page, ({ view }, own) => (view!.game as PongView).scores[own!]! > 0, mia.seat)
  },
  lull: ({ page }) => until(page, ({ view }) => (view!.game as PongView).phase === "serving"),
  scoreOf: async (mia) => (await gameOf<PongView>(mia)).scores,
  key: async () => "ArrowUp"
}

const raftian: Game = {
  name: "raftian",
  nodes: 5,
  score: async (mia, bo) => {
    await isPainted(bo.page)
    await until(bo.page, ({ view }, own) => (view!.game as RaftianView).cities[own!], mia.seat)
    await bo.page.keyboard.press(await attackKey(mia))
    await until(mia.page, ({ view }) => (view!.game as RaftianView).phase.name === "fighting")
  },
  scoreOf: async (mia) => (await gameOf<RaftianView>(mia)).cities[mia.seat]!.hp,
  key: attackKey
}

const games = [gather, pong, raftian]

describe.skipIf(findChromium() === null)("a page at 200 kbit/s whose node is killed", () => {
  const { atEnd, open } = browsing({ webgl: false })

  const cluster = async (game: string, count: number): Promise<ReadonlyArray<RealNode>> => {
    const net = new Lan()
    atEnd(() => Promise.all(net.nodes.map((node) => node.kill())))
    const command = [
      "play",
      game,
      "--headless",
      "--bots",
      "0",
      "--share",
      ...game === "raftian" ? [] : ["--no-preempt"]
    ]
    const nodes = await net.startAll(count, { command, env: relaxed() })
    const all = await untilAll("one host", nodes, game === "raftian" ? allVote : agreed, { timeoutMs: 60_000 })
    const host = nodes[all.findIndex(({ role }) => role === "host")]!
    return [host, ...nodes.filter((node) => node !== host)]
  }

  const play = async (node: RealNode, name: string, others: number, chooseRoom?: (page: Page) => Promise<unknown>) => {
    const { page } = await open(node.page, { viewport: { width: 640, height: 480 } })
    await chooseRoom?.(page)
    const seat = await join(page, name)
    await page.locator(".canvas canvas").waitFor()
    await until(page, ({ elsewhere }, count) => elsewhere.length > count, others)
    return { page, seat }
  }

  /** Nobody moves a paddle, so a match of the usual five points could end before the test does. */
  const openLongMatch = async (page: Page): Promise<void> => {
    await page.locator(".room-new").getByRole("radio").check()
    await page.getByLabel("Name of the new room").fill("long")
    await page.locator(".room-options label", { hasText: "Points" }).getByRole("combobox").selectOption({ label: "11" })
  }

  const findLongMatch = (page: Page) => page.locator(".room", { hasText: "long" }).getByRole("radio").check()

  /** Mia plays through the host, has scored, and is on the slow link. */
  const begin = async (game: Game) => {
    const nodes = await cluster(game.name, game.nodes)
    const mia = await play(nodes[0]!, "Mia", game.nodes - 1, game === pong ? openLongMatch : undefined)
    const bo = await play(nodes.at(-1)!, "Bo", game.nodes - 1, game === pong ? findLongMatch : undefined)
    await isPainted(mia.page)
    await throttle(mia.page, 200)
    await game.score(mia, bo)
    return { bo, mia, nodes }
  }

  const nodeOf = async (page: Page, nodes: ReadonlyArray<RealNode>): Promise<RealNode> => {
    const name = await known(page, (shown) => shown.nodes.find(({ self }) => self)!.name)
    return nodes.find((node) => node.name === name)!
  }

  const playsVia = (page: Page, dead: RealNode, seat: number) =>
    until(page, ({ link, nodes, seat, view }, [name, own]) => {
      const node = nodes.find(({ self }) => self)!
      return link === "open" && node.name !== name && seat === own && view!.seats[seat!]!.node === node.peerId &&
        !view!.seats[seat!]!.away && view!.match?.stage !== "frozen"
    }, [dead.name, seat])

  it.for(games)(
    "keeps its seat and score in $name without loading anything, also when the next node dies",
    { timeout: 240_000 },
    async (game, { annotate }) => {
      const { bo, mia, nodes } = await begin(game)
      const { page, seat } = mia
      const address = page.url()
      const key = await game.key(bo)
      let living = nodes
      for (let death = 0; death < 2; death++) {
        const own = await nodeOf(page, nodes)
        living = living.filter((node) => node !== own)
        await game.lull?.(mia)
        const before = await game.scoreOf(mia)
        const watch = stopwatch()
        const killedAtMs = performance.now()
        await own.kill()
        const hosted = untilAll("a host", living, (_, all) => all.some(({ role }) => role === "host"), { everyMs: 50 })
          .then(() => performance.now())
        await playsVia(page, own, seat)
        assert.deepEqual(await game.scoreOf(mia), before)
        const input = await known(page, ({ inputs }) => inputs!.acknowledged[0])
        await page.keyboard.down(key)
        await until(page, ({ inputs }, last) => inputs!.acknowledged[0] > last!, input)
        const playedAtMs = performance.now()
        await page.keyboard.up(key)
        const sinceHostMs = Math.round(playedAtMs - await hosted)
        await annotate(
          `${game.name}: has ${JSON.stringify(before)}, and plays again ${Math.round(playedAtMs - killedAtMs)} ms ` +
            `after the kill and ${sinceHostMs} ms after there is a host`
        )
        watch.within("playing again", sinceHostMs, 3_000)
        const told = death === 0 ? "is now the host. Nothing was lost." : "Nothing was lost."
        await until(page, ({ banner }, text) => banner?.endsWith(text!), told)
        assert.strictEqual(page.url(), address)
      }
    }
  )

  it.for(games)("keeps its seat and score in $name through reloads while it must load a page", {
    timeout: 300_000
  }, async (game) => {
    const { mia, nodes: [own, ...living] } = await begin(game)
    const { page, seat } = mia
    for (const node of living) await refuseOrigin(page, node)
    await game.lull?.(mia)
    const before = await game.scoreOf(mia)
    await Promise.all([page.waitForResponse("**/assets/index-*.css"), own!.kill()])
    await Promise.all([page.waitForResponse("**/arrive"), page.reload({ waitUntil: "commit" })])
    await page.reload({ waitUntil: "commit" })
    await playsVia(page, own!, seat)
    assert.deepEqual(await game.scoreOf(mia), before)
    await game.lull?.(mia)
    const arrived = await game.scoreOf(mia)
    await page.reload({ waitUntil: "commit" })
    await playsVia(page, own!, seat)
    assert.deepEqual(await game.scoreOf(mia), arrived)
  })

  it("loads a living node's page between matches, and keeps the seat through reloads on the way", async () => {
    const [own, living] = await cluster("pong", 2)
    const { page, seat } = await play(own!, "Mia", 1)
    await throttle(page, 200)
    await Promise.all([page.waitForResponse(`${living!.url}/assets/index-*.css`), own!.kill()])
    await page.reload({ waitUntil: "commit" })
    // The node has handed the seat out, but its answer is lost.
    await new Promise<void>((lost) =>
      void page.route("**/arrive", (route) => route.fetch().then(() => lost()), { times: 1 })
    )
    await page.reload({ waitUntil: "commit" })
    await until(page, (shown, before) => shown.seat === before, seat)
    assert.strictEqual(page.url(), `${living!.url}/`)
  }, 240_000)

  it("keeps a match paused until a page that must load can show it", async () => {
    const [own, living] = await cluster("pong", 2)
    const { page, seat } = await play(own!, "Mia", 1)
    const other = await play(living!, "Bo", 1)
    await startMatch(page, other.page)
    await refuseOrigin(page, living!)
    await throttle(page, 200)
    await own!.kill()
    await until(other.page, ({ view }) => view!.match!.stage === "frozen")
    const scores = () => known(other.page, ({ view }) => (view!.game as PongView).scores)
    const before = await scores()
    await page.waitForURL(`${living!.url}/**`, { waitUntil: "commit" })
    await until(other.page, ({ view }) => view!.match!.stage !== "frozen")
    assert.strictEqual(await page.locator(".canvas canvas").count(), 1)
    assert.deepEqual(await scores(), before)
    assert.isEmpty(await known(other.page, ({ view }) => view!.match!.substituted))
    await playsVia(page, own!, seat)
  }, 240_000)

  it("says so if the seat has expired meanwhile", async () => {
    const [node] = await cluster("gather", 1)
    const { page } = await play(node!, "Mia", 0)
    await page.goto("about:blank")
    await untilAll("the seat to expire", [node!], ({ players }) => players.length === 0, { timeoutMs: 60_000 })
    await page.goBack()
    await until(page, ({ banner }) => banner?.startsWith("Your seat was lost"))
  }, 240_000)
})
