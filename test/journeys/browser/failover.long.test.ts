/** Two pages on two real nodes, while the host's process is killed. */
import type { BrowserContextOptions, Page } from "playwright-core"
import { assert, describe, it } from "vitest"
import type { GatherView } from "../../../src/showcase/games/gather/Schemas.ts"
import { relaxed } from "../process/machine.ts"
import { agreed, Lan, type RealNode, untilAll } from "../process/nodes.ts"
import { browsing, join, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

const phone: BrowserContextOptions = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

describe.skipIf(findChromium() === null)("pages on real nodes", () => {
  const { atEnd, open } = browsing({ webgl: false })

  const lan = (): Lan => {
    const made = new Lan()
    atEnd(() => Promise.all(made.nodes.map((node) => node.kill())))
    return made
  }

  /** A page with a seat, and its errors apart from failed requests to a dead node. */
  const play = async (address: string, name: string, options: BrowserContextOptions = {}) => {
    const { errors, page } = await open(address, options)
    const seat = await join(page, name)
    await page.waitForLoadState("networkidle")
    return { page, seat, errors: () => errors.filter((error) => !error.includes("net::ERR_")) }
  }

  type Playing = Awaited<ReturnType<typeof play>>

  const gameOf = (page: Page) => known(page, (shown) => shown.view!.game as GatherView)

  /** The current host, the other node and the epoch. */
  const roles = async ({ nodes }: Lan) => {
    const all = await untilAll("one host", nodes, agreed)
    const host = nodes[all.findIndex((status) => status.role === "host")]!
    return { host, other: nodes.find((node) => node !== host)!, epoch: all[0]!.epoch! }
  }

  it("the survivor's page on a phone reports the host's death and continues with the same score", async () => {
    const net = lan()
    const nodes = await net.startAll(2, { bots: 2, args: ["--no-preempt"], env: relaxed() })
    // Let the nodes agree first, because a banner about a healed partition would hide all others for a while.
    await roles(net)
    const pages = new Map<RealNode, Playing>()
    for (const node of nodes) {
      const playing = await play(node.page, `On ${node.name}`, phone)
      pages.set(node, playing)
      await playing.page.touchscreen.tap(195, 300)
    }
    await until(
      pages.get(nodes[0]!)!.page,
      ({ view }) => Object.values((view!.game as GatherView).scoreboard).some(({ score }) => score > 0)
    )

    const { epoch, host, other } = await roles(net)
    const { errors, page, seat } = pages.get(other)!
    const before = await gameOf(page)
    const clock = await known(page, ({ view }) => view!.clock)
    // Start waiting before the kill, because the banner does not stay for long.
    const told = until(page, ({ banner }) => banner?.includes("is now the host"))
    await Promise.all([told, host.kill()])
    await until(
      page,
      (shown, [was, at]) => shown.epoch! > was && shown.view!.clock > at + 60,
      [epoch, clock] as const
    )

    const after = await gameOf(page)
    assert.strictEqual(await known(page, (shown) => shown.seat), seat)
    for (const [one, { gamesWon, score }] of Object.entries(before.scoreboard)) {
      const now = after.scoreboard[one]
      if (now === undefined) continue
      assert.isAtLeast(now.gamesWon, gamesWon)
      // Scores reset with each round.
      if (after.round === before.round) assert.isAtLeast(now.score, score, `the score of seat ${one}`)
    }
    assert.strictEqual(errors().join("\n"), "")
    assert.strictEqual(pages.get(host)!.errors().join("\n"), "")
    assert.strictEqual((await known(page, ({ inputs }) => inputs))!.disputed, 0)
  })

  it("a new tab reports that the play of a crashed tab was lost", async () => {
    const net = lan()
    const options = { bots: 0, address: net.nextAddress(), httpPort: net.discoveryPort, env: relaxed() }
    const [first] = await net.startAll(1, options)
    const { page } = await play(first!.page, "Mia")
    await until(page, ({ view }) => view!.clock > 120)
    await page.waitForTimeout(300)
    const session = await page.context().newCDPSession(page)
    await Promise.race([page.waitForEvent("crash"), session.send("Page.crash").catch(() => {})])
    await first!.kill()
    const [second] = await net.startAll(1, options)
    const again = await page.context().newPage()
    await again.goto(second!.page)
    await Promise.all([until(again, ({ banner }) => banner?.includes("undone")), join(again, "Mia")])
  })

  const refuges = [["that shares", ["--share"]], ["of the same machine that does not share", []]] as const
  it.each(refuges)(
    "a page of the killed node connects to another %s, keeps its seat and shows the host change",
    async (_, args) => {
      const net = lan()
      await net.startAll(2, { bots: 1, args: [...args, "--no-preempt"], env: relaxed() })
      const { host, other } = await roles(net)
      const { errors, page, seat } = await play(host.page, "Mia")
      await until(page, ({ elsewhere }) => elsewhere.length > 0)
      const told = until(page, ({ banner }) => banner?.endsWith("is now the host. Nothing was lost."))
      await Promise.all([told, host.kill()])
      assert.isTrue(page.url().startsWith(host.url))
      await until(page, (shown) => shown.seat !== null)
      assert.strictEqual(await known(page, (shown) => shown.seat), seat)
      const status = await other.status()
      assert.strictEqual(status.players.find((player) => player.seat === seat)?.name, "Mia")
      assert.isFalse(status.players.find((player) => player.seat === seat)!.away)
      assert.strictEqual(errors().join("\n"), "")
    }
  )
})
