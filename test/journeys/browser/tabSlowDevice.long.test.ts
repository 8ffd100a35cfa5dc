/** A friend with a slow phone follows the link. */
import { assert, describe, test } from "vitest"
import { eventually } from "../process/nodes.ts"
import { join, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { meetAt, move, profiles } from "./party.ts"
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

  test("a very slow device plays as a light client, although a replica is missing", async () => {
    const open = await profiles()
    const founder = await open(await meetAt(await buildSite("gather"), "--room-quota", "0"))
    const link = await startGame(founder)
    const [warnings, loaded]: [Array<string>, Array<string>] = [[], []]
    founder.on("console", (message) => warnings.push(message.text()))
    const slow = await open(link, async (page) => {
      page.on("console", (message) => warnings.push(message.text()))
      page.on("requestfinished", (request) => loaded.push(request.url()))
      const session = await page.context().newCDPSession(page)
      await session.send("Emulation.setCPUThrottlingRate", { rate: 20 })
      // Chromium throttles from another thread, which a busy machine may not run during a short task. A tab measures its
      // speed by parsing JSON (core/tab/Speed.ts), so parsing is also limited, to 4 MB a second.
      await page.addInitScript(() => {
        const { parse } = JSON
        JSON.parse = (text, reviver) => {
          for (const dueAtMs = performance.now() + String(text).length / 4_000; performance.now() < dueAtMs;);
          return parse(text, reviver)
        }
      })
    })
    await entered(slow)
    await until(founder, ({ view }, seat) => view?.seats[seat]?.profile.name === "Di", await join(slow, "Di"))
    await move(slow)
    assert.equal(await founder.evaluate(() => window.__hostless?.nodes.length), 1)
    assert.notInclude(warnings.join(), "no-stun")

    const preloads = [founder, slow].map((page) => page.locator("link[href$='/engine.js']").count())
    assert.deepEqual(await Promise.all(preloads), [1, 0])
    await eventually("the engine to load", async () => loaded.find((url) => url.endsWith("/engine.js")) ?? null)
  })
})
