/** A player on a slow link whose own node is killed, in each of the built-in games. */
import type { Page } from "playwright-core"
import { assert, describe, it } from "vitest"
import type { PongView } from "../../../src/showcase/games/pong/Schemas.ts"
import { relaxed } from "../process/machine.ts"
import { agreed, allVote, Lan, type RealNode, untilAll } from "../process/nodes.ts"
import { browsing, join, known, until } from "./browsing.ts"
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

  const play = async (node: RealNode, name: string, others: number) => {
    const { page } = await open(node.page, { viewport: { width: 640, height: 480 } })
    const seat = await join(page, name)
    await page.locator(".canvas canvas").waitFor()
    await until(page, ({ elsewhere }, count) => elsewhere.length > count, others)
    return { page, seat }
  }

  const startMatch = async (...pages: ReadonlyArray<Page>): Promise<void> => {
    for (const page of pages) await page.getByRole("button", { name: "I'm ready" }).click()
    await until(pages[0]!, ({ view }) => view!.match!.stage === "playing")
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

  it.for([["gather", 3], ["pong", 3], ["raftian", 5]] as const)(
    "keeps its seat in %s without loading anything, also when the next node dies",
    { timeout: 240_000 },
    async ([game, count], { annotate }) => {
      const nodes = await cluster(game, count)
      const { page, seat } = await play(nodes[0]!, "Mia", count - 1)
      const other = await play(nodes.at(-1)!, "Bo", count - 1)
      if (game === "pong") await startMatch(page, other.page)
      await throttle(page, 200)
      const address = page.url()
      for (let death = 0; death < 2; death++) {
        const own = await nodeOf(page, nodes)
        const killedAtMs = performance.now()
        await own.kill()
        await playsVia(page, own, seat)
        await annotate(`${game}: plays again ${Math.round(performance.now() - killedAtMs)} ms after the kill`)
        if (death === 0) await until(page, ({ banner }) => banner?.endsWith("is now the host. Nothing was lost."))
        assert.strictEqual(page.url(), address)
      }
    }
  )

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
