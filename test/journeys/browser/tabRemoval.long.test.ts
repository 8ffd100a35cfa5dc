/** The founder removes a player, who still knows the link. */
import { strict as assert } from "node:assert"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { complete } from "../process/commands.ts"
import { eventually, node, program } from "../process/nodes.ts"
import { join, known, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { linkIn, meetAt, namesIn, profiles, seen, seenCard } from "./party.ts"
import { buildSite, card, configure, entered, press, startGame, timeouts } from "./tabs.ts"
import { copyTemplate, sitDown } from "./templatePages.ts"
import { edit } from "./templateProject.ts"

describe.skipIf(findChromium() === null)("a party (skipped without Chromium)", () => {
  test.each(["gather", "raftian"])(
    "the founder of %s removes a player and moves the rest to a new link",
    async (game) => {
      const open = await profiles()
      const ada = await open(await meetAt(await buildSite(game)))
      await seenCard(ada, "start")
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

  test("the lobby of cards and the invitation dialog have one lock", async () => {
    const project = copyTemplate("cards")
    await complete(project, node, program, "build", "./game.ts")
    configure(`${project}/dist-web`, { timeouts })
    const open = await profiles()
    const ada = await open(await meetAt(`${project}/dist-web`))
    await sitDown(ada, "Ada")
    const link = await startGame(ada)
    await press(ada, "Lock the room")
    await card(await open(link).then((page) => sitDown(page, "Bo").then(() => page)), "refused")
    await press(ada, "Invite")
    await press(ada, "Unlock the game")
    await ada.keyboard.press("Escape")
    await ada.getByRole("button", { name: "Lock the room", exact: true }).waitFor()
  })

  test("the shell covers an app until its first view, and tells a player whom the app removes", async () => {
    const project = copyTemplate("blank")
    edit(`${project}/src/main.ts`, /room\.onError\(showError\)/, "Object.assign(window, { room })")
    await complete(project, node, program, "build", "./game.ts")
    configure(`${project}/dist-web`, { timeouts })
    const open = await profiles()
    const ada = await open(await meetAt(`${project}/dist-web`))
    const mal = await open(await startGame(ada), (page) =>
      page.addInitScript(() => {
        const { close } = HTMLDialogElement.prototype
        HTMLDialogElement.prototype.close = function() {
          if (this.open) setTimeout(() => document.body.dataset["uncovered"] ??= "room" in window ? "view" : "nothing")
          close.call(this)
        }
      }))
    assert.equal(await mal.locator("[data-uncovered]").getAttribute("data-uncovered"), "view")

    await ada.waitForFunction("window.room?.players.length === 2")
    await ada.evaluate(`room.remove(${await mal.evaluate("room.seat")})`)
    await mal.getByText("The moderator removed you from this room.").waitFor()
  })
})
