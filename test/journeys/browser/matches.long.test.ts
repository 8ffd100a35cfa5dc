/** Pong matches in the pages of two real servers: from an empty room to a winner and a rematch, with an absence. */
import type { Page } from "playwright-core"
import { assert, describe, it } from "vitest"
import { relaxed } from "../process/machine.ts"
import { Lan, type RealNode, settled, untilAll } from "../process/nodes.ts"
import { browsing, known, type Opened, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

const wide = { viewport: { width: 1000, height: 700 } }

describe.skipIf(findChromium() === null)("a match on servers", () => {
  const { atEnd, open } = browsing({ webgl: false })

  const serve = async (): Promise<ReadonlyArray<RealNode>> => {
    const net = new Lan()
    atEnd(() => Promise.all(net.nodes.map((node) => node.kill())))
    const servers = await net.startAll(2, { command: ["serve"], env: relaxed() })
    await untilAll("the highest to host", servers, settled)
    return servers
  }

  const stage = (page: Page, wanted: string) => until(page, ({ view }, given) => view?.match?.stage === given, wanted)
  const says = (page: Page, text: string) => page.getByText(text, { exact: false }).first().waitFor()
  const choice = (page: Page, of: string, label: string) =>
    page.locator(".room-options label", { hasText: of }).getByRole("combobox").selectOption({ label })
  const isReady = (page: Page) => page.getByRole("button", { name: "I'm ready" }).click()

  /** Opens a server's page and creates a room with `seats` seats, or joins it from the list if `seats` is null. */
  const enter = async (server: RealNode, name: string, room: string, seats: number | null): Promise<Opened> => {
    const opened = await open(server.page, wide)
    const { page } = opened
    await page.getByLabel("Name", { exact: true }).fill(name)
    if (seats === null) await page.locator(".room", { hasText: room }).getByRole("radio").check()
    else {
      await page.locator(".room-new").getByRole("radio").check()
      await page.getByLabel("Name of the new room").fill(room)
      await choice(page, "Players", `${seats}`)
      await choice(page, "Points", "3")
    }
    await page.getByRole("button", { name: "Play", exact: true }).click()
    await until(page, ({ seat }) => seat !== null)
    return opened
  }

  const quiet = ({ errors }: Opened) => assert.deepStrictEqual(errors, [])

  it(
    "of two waits, counts down, pauses while one is away, resumes, names the winner and offers a rematch",
    async () => {
      const servers = await serve()
      const epoch = async (): Promise<number> => (await servers[0]!.status()).epoch ?? 0
      const before = await epoch()
      const mia = await enter(servers[0]!, "Mia", "duel", 2)
      await says(mia.page, "Waiting for opponents")
      const ben = await enter(servers[1]!, "Ben", "duel", null)
      await isReady(mia.page)
      await says(mia.page, "Waiting for Ben")
      // Start waiting first, because the countdown is brief.
      const called = Promise.all([mia, ben].map(({ page }) => says(page, "Get ready")))
      await isReady(ben.page)
      await called
      const address = ben.page.url()
      await stage(ben.page, "playing")
      await ben.page.goto("about:blank")
      await stage(mia.page, "frozen")
      await says(mia.page, "Waiting for Ben")
      const clock = await known(mia.page, ({ view }) => (view!.game as { readonly serves: number }).serves)
      await mia.page.waitForTimeout(1_000)
      assert.strictEqual(await known(mia.page, ({ view }) => (view!.game as { readonly serves: number }).serves), clock)
      const told = says(mia.page, "Resuming")
      await ben.page.goto(address)
      await told
      // No one is steering, so the match ends within seconds and a busy page may never show it resuming.
      await Promise.all([mia, ben].map(({ page }) => stage(page, "over")))
      const winners = await Promise.all(
        [mia, ben].map(({ page }) =>
          page.locator(".match-player").filter({ hasText: "won" }).locator(".match-name").textContent()
        )
      )
      assert.include(["Ben", "Mia"], winners[0])
      assert.strictEqual(winners[0], winners[1])
      for (const { page } of [mia, ben]) await page.getByRole("button", { name: "Rematch" }).click()
      await Promise.all([mia, ben].map(({ page }) => until(page, ({ view }) => view?.match?.round === 2)))
      // A server that stalls for long is presumed dead. Without a quorum, one side then loses what only it has seen.
      const takeovers = (await epoch()) - before
      for (const { page } of [mia, ben]) {
        assert.isAtMost((await known(page, ({ counters }) => counters)).regressions, takeovers)
        assert.strictEqual((await known(page, ({ inputs }) => inputs))!.disputed, 0)
      }
      quiet(mia)
      quiet(ben)
    }
  )
})
