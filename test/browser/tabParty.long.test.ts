// @duration 200 s
/** One link is one party: everybody gets a turn, and the founder can remove a player. */
import { strict as assert } from "node:assert"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { eventually } from "../process/nodes.ts"
import { join, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { linkIn, meetAt, namesIn, profiles, seen, seenCard } from "./party.ts"
import { buildSite, card, entered, press, startGame } from "./tabs.ts"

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

  test.each(["gather", "raftian"])(
    "the founder of %s removes a player and moves the rest to a new link",
    async (game) => {
      const open = await profiles()
      const ada = await open(await meetAt(await buildSite(game)))
      await seenCard(ada, "start", `start-${game}`)
      const link = await startGame(ada)
      const pages = [ada, await open(link), await open(link)]
      const seats = []
      for (const [at, page] of pages.entries()) {
        await entered(page)
        seats.push(await join(page, ["Ada", "Bo", "Mal"][at]))
      }
      const [, bo, mal] = pages as [Page, Page, Page]
      await press(ada, "Invite")
      await press(ada, "Remove Mal")
      await seen(ada, `remove-${game}`)
      await press(ada, "Remove for good?")
      await seenCard(mal, "refused")
      await ada.getByText("still knows this link").waitFor()
      await seen(ada, "removed")
      await press(ada, "Move to a new link")
      await ada.getByText("and is open again").waitFor()
      const moved = await linkIn(ada)
      assert.notEqual(moved.split("&")[0], link)
      await bo.getByText("has moved to a new link").waitFor()
      await seen(bo, "moved")
      assert.equal(bo.url(), moved.split("&")[0])

      const cleo = await open(moved)
      await entered(cleo)
      await join(cleo, "Cleo")
      await bo.goto("about:blank")
      await bo.goto(link)
      await until(bo, ({ seat }, own) => seat === own, seats[1])
      await eventually("all to meet", async () => String(await namesIn(ada)) === "Ada,Bo,Cleo" || null)
      assert.equal(await known(ada, ({ seat }) => seat), seats[0])
      await card(await open(link), "nobody")
    }
  )
})
