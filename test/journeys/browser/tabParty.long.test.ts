/** One link is one party: everybody gets a turn. */
import { strict as assert } from "node:assert"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { meetAt, namesIn, profiles, seen } from "./party.ts"
import { buildSite, entered, press, startGame } from "./tabs.ts"

describe.skipIf(findChromium() === null)("a party (skipped without Chromium)", () => {
  test("five friends play Pong from one link, and the fifth plays next", async () => {
    const open = await profiles()
    const pages = [await open(await meetAt(await buildSite("pong"), "--room-quota", "0"))]
    const link = await startGame(pages[0]!)
    for (const [at, name] of ["Ada", "Bo", "Cleo", "Di", "Eve"].entries()) {
      const page = pages[at] ??= await open(link)
      await entered(page)
      await page.getByRole("textbox", { name: "Name", exact: true }).fill(name)
      await press(page, "Play")
      await until(page, ({ stance }) => stance === "playing" || stance === "watching")
      if (at === 1) await seen(page, "pong-two")
    }
    const [ada, bo, cleo, di, eve] = pages as [Page, Page, Page, Page, Page]
    await eve.getByText("will play when it is your turn").waitFor()
    await seen(eve, "pong-fifth")
    for (const page of [ada, bo, cleo, di]) await press(page, "I'm ready")
    await until(eve, ({ view }) => view!.match!.stage === "playing")
    assert.equal(await known(eve, ({ view }) => Object.keys((view!.game as { paddles: object }).paddles).length), 4)
    await seen(bo, "pong-four")

    // Ada follows the ball, because only a player who has touched it can score.
    await ada.evaluate(() => {
      let held = ""
      setInterval(() => {
        const { seat, view } = window.__hostless!
        const { ball, paddles } = view!.game as { ball: { y: number }; paddles: Record<number, { at: number }> }
        const gap = ball.y - (paddles[seat!]?.at ?? ball.y)
        const key = Math.abs(gap) < 25 ? "" : gap < 0 ? "ArrowUp" : "ArrowDown"
        if (key === held) return
        for (const [type, code] of [["keyup", held], ["keydown", key]]) {
          if (code) document.body.dispatchEvent(new KeyboardEvent(type!, { code, key: code, bubbles: true }))
        }
        held = key
      }, 20)
    })
    await eve.waitForFunction(() => window.__hostless!.seat !== null, null, { timeout: 200_000, polling: 500 })
    await until(ada, ({ stance }) => stance === "watching")
    assert.deepEqual(await namesIn(eve), ["Bo", "Cleo", "Di", "Eve"])
    for (const page of [bo, cleo, di, eve]) await press(page, "Rematch")
    await until(ada, ({ view }) => view!.match!.round === 2 && view!.match!.players.length === 4)
  }, 330_000)
})
