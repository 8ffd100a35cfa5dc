/** Guests, the queue and leaderboards in the templates' dev servers. */
import { strict as assert } from "node:assert"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { describe, test } from "vitest"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { enter, phoneSize, tvSize } from "./partyTemplate.ts"
import { picture } from "./picture.ts"
import { press } from "./tabs.ts"
import { edit, installTemplate, serveProject } from "./templateProject.ts"

const phone = { viewport: phoneSize, hasTouch: true, isMobile: true }

describe.skipIf(findChromium() === null)("remembered players in the templates (skipped without Chromium)", () => {
  const { open } = browsing({ webgl: false })

  test("duel pairs two guests and rates their match, and the dev server serves a route", async () => {
    const project = await installTemplate("duel")
    edit(join(project, "game.ts"), "ctx.after(rules.introMs, \"startFight\")", "ctx.after(500, \"win\" as never)")
    edit(
      join(project, "game.ts"),
      "timers: {",
      "timers: { win: (_state, ctx) => ctx.end({ winner: ctx.players[0].seat }),"
    )
    const routes = "routes: { \"PUT /echo\": async (request) => new Response(await request.text()) }"
    writeFileSync(join(project, "server.ts"), `export default { guests: true, ${routes} }`)
    const url = await serveProject(project)
    const [ada, bo] = [await open(url, { viewport: tvSize }), await open(url, phone)]
    for (const [name, { page }] of Object.entries({ Ada: ada, Bo: bo })) {
      page.setDefaultTimeout(30_000)
      await page.getByText("Your rating: 1000").waitFor()
      await page.getByRole("textbox", { name: "Your name" }).fill(name)
      if (name === "Bo") await picture(page, "duel-start")
      await press(page, "Rated match")
      if (name === "Bo") continue
      await page.getByText(/Looking for an opponent… [1-9]/).waitFor()
      await picture(page, "duel-search")
    }
    await bo.page.getByText(/Your rating: (1105 \(\+105\)|895 \(−105\)) · 1\. (Ada|Bo) \(1105\)/).waitFor()
    await picture(bo.page, "duel-over")
    await press(bo.page, "Back to the start")
    await bo.page.getByRole("button", { name: "Rated match" }).waitFor()
    await ada.page.getByRole("button", { name: "Find an opponent" }).waitFor()
    assert.equal(await (await fetch(`${url}api/game/echo`, { method: "PUT", body: "hello" })).text(), "hello")
    assert.deepEqual([...ada.errors, ...bo.errors], [])
  })

  test("party shows the winner in its leaderboard", async () => {
    const project = await installTemplate("party")
    edit(
      join(project, "game.ts"),
      "  onTurnEnd: (state, ctx) => {",
      "  onTurnEnd: (state, ctx) => {\nif (ctx.players.length > 0) return ctx.end({ winner: 1 })"
    )
    const url = await serveProject(project)
    const tv = await open(url, { viewport: tvSize })
    tv.page.setDefaultTimeout(30_000)
    await press(tv.page, "Start a game on this TV")
    const code = (await tv.page.locator(".invite .code", { hasText: "-" }).textContent())!
    const phones = [await open(url, phone), await open(url, phone)] as const
    for (const [at, { page }] of phones.entries()) {
      await enter(page, at === 0 ? "Ada" : "Bo", code)
      await press(page, "Ready")
    }
    for (const [name, { page }] of Object.entries({ tv, phone: phones[1] })) {
      await page.getByText("Most wins: 1. Ada (1)").waitFor()
      await picture(page, `party-${name}`)
    }
    assert.deepEqual([tv, ...phones].flatMap(({ errors }) => errors), [])
  })
})
