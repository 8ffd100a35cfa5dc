/** A friend with a slow phone follows the link. */
import { describe, test } from "vitest"
import { join, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { meetAt, profiles } from "./party.ts"
import { buildSite, entered, startGame } from "./tabs.ts"

describe.skipIf(findChromium() === null)("a party (skipped without Chromium)", () => {
  test("a device that is six times slower joins three friends", async () => {
    const open = await profiles()
    const founder = await open(await meetAt(await buildSite("raftian"), "--room-quota", "0"))
    const link = await startGame(founder)
    for (let friends = 1; friends < 3; friends++) await entered(await open(link))
    const slow = await open(link, async (page) => {
      const session = await page.context().newCDPSession(page)
      await session.send("Emulation.setCPUThrottlingRate", { rate: 6 })
    })
    await entered(slow)
    await until(founder, ({ view }, seat) => view?.seats[seat]?.profile.name === "Di", await join(slow, "Di"))
  })
})
