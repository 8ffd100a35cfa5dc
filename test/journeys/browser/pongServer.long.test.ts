/** Pong in the built-in page, on two real servers. */
import type { Page } from "playwright-core"
import { assert, describe, it } from "vitest"
import { relaxed } from "../process/machine.ts"
import { agreed, Lan, split, untilAll } from "../process/nodes.ts"
import { browsing, join } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

const press = (page: Page, name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click()

describe.skipIf(findChromium() === null)("Pong on servers", () => {
  const { open } = browsing({ webgl: false })

  it("calls the host by its name, and offers a bot and one count of wins after the opponent has left", async () => {
    const nodes = await new Lan().startAll(2, { command: ["serve", "pong", "--no-preempt"], env: relaxed() })
    const { host, others: [follower] } = split(nodes, await untilAll("one host", nodes, agreed))
    const { page: ada } = await open(follower!.page)
    const { page: bo } = await open(host.page)
    await join(ada, "Ada")
    await join(bo, "Bo")
    for (const page of [ada, bo]) await page.locator(".match-card .primary").click()
    await ada.locator(".match-playing").waitFor({ state: "attached" })
    assert.equal(await ada.locator(".host-line b").textContent(), host.name)

    await press(bo, "Leave")
    await ada.locator(".evening-players b", { hasText: "1" }).waitFor({ state: "attached" })
    assert.equal(await ada.locator(".line-won").count(), 0)
    await press(ada, "Add a bot")
    await press(ada, "Easy")
    await ada.locator(".match-card .primary").click()
    await ada.locator(".match-playing").waitFor({ state: "attached" })
  })
})
