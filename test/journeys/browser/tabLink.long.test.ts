/** From sending the link to playing: an absent founder, a mangled link, a code, a portal's frame, and no WebRTC. */
import { strict as assert } from "node:assert"
import { writeFileSync } from "node:fs"
import { join as joinPath } from "node:path"
import type { Page } from "playwright-core"
import { describe, test } from "vitest"
import { eventually, temporaryDirectory } from "../process/nodes.ts"
import { join, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { linkIn, meetAt, move, newProject, profiles, seen, seenCard, together } from "./party.ts"
import { buildSite, card, entered, press, serveStatic, startBrowser } from "./tabs.ts"

const typeCode = async (page: Page, code: string) => {
  await page.getByLabel("Code or link").fill(code)
  await press(page, "Join")
}

describe.skipIf(findChromium() === null)("a game's link (skipped without Chromium)", () => {
  test("friends start without a frozen founder, and more join by code in a frame and without WebRTC", async () => {
    // The template ticks at 10 Hz. Five tabs at 60 Hz saturate two cores.
    const url = await meetAt(await buildSite((await newProject())()))
    const [open, founder] = [await profiles(), await (await startBrowser())(`${url}?tv&utm_source=chat`)]
    const ada = founder.page
    await seenCard(ada, "start")
    await ada.getByLabel("Your name").fill("Ada")
    await press(ada, "Start a game")
    await seenCard(ada, "invitation")
    const link = await linkIn(ada)
    assert.match(link, /^[^?]*\?tv#join=h1-\w+&from=Ada$/)
    await press(ada, "Continue")
    await join(ada, "Ada")
    const pid = await founder.pid()
    process.kill(pid, "SIGSTOP")

    let bo: Page, cleo: Page
    try {
      bo = await open(`${link}).`)
      cleo = await open(link.replace("#join=", "&fbclid=1#/join%3D"))
      await card(bo, "nobody")
      await bo.getByLabel("Your name").fill("Bo")
      await cleo.getByText("Also waiting: Bo").waitFor()
      await cleo.getByRole("heading", { name: "Waiting for Ada" }).waitFor()
      await seen(cleo, "waiting")
      await press(cleo, "Start without them")
      for (const [page, name] of [[cleo, "Cleo"], [bo, "Bo"]] as const) {
        await entered(page)
        await join(page, name)
      }
      await move(bo)
    } finally {
      process.kill(pid, "SIGCONT")
    }
    await together([ada, bo, cleo], ["Ada", "Bo", "Cleo"])
    await move(ada)
    assert.deepEqual(founder.errors, [])

    const portal = temporaryDirectory()
    writeFileSync(
      joinPath(portal, "index.html"),
      `<body style="margin:0"><iframe src="${url}" style="border:0;width:100vw;height:99vh"></iframe>`
    )
    const outer = await open(await serveStatic(portal))
    const framed = () =>
      eventually("the frame", async () => outer.frames()[1] ?? null) as Promise<unknown> as Promise<Page>
    let di = await framed()
    await press(di, "Join with a code")
    await di.getByLabel("Your name").fill("Di")
    await typeCode(di, "ABC-123")
    await di.getByText("Nobody is showing this code").waitFor()
    await seen(outer, "wrong-code")

    await press(bo, "Invite")
    await press(bo, "Show a code")
    const code = await bo.locator(".code").innerText()
    await typeCode(di, code.toLowerCase())
    await press(bo, "No")
    await di.getByText("did not let you in").waitFor()
    assert.doesNotMatch(await di.evaluate("location.href + JSON.stringify([sessionStorage, localStorage])"), /h1-/)
    await typeCode(di, code)
    await bo.getByText("Di wants to join").waitFor()
    assert.equal(await di.locator(".check").innerText(), await bo.locator(".check").innerText())
    await seen(bo, "code")
    await seen(outer, "check")
    await press(bo, "Yes, let them in")
    await entered(di)
    const seat = await join(di, "Di")
    await outer.reload()
    di = await framed()
    await until(di, (shown, own) => shown.seat === own, seat)
    await press(bo, "Close")

    const eve = await open(url, (page) => page.addInitScript("delete globalThis.RTCPeerConnection"))
    await press(eve, "Join with a code")
    await typeCode(eve, code)
    await eve.getByRole("alert").getByText(/expired|Nobody is showing/).waitFor()
    await typeCode(eve, `Come and play (${link}).`)
    await entered(eve)
    await join(eve, "Eve")
    await move(eve)
    await together([ada, bo, cleo, di, eve], ["Ada", "Bo", "Cleo", "Di", "Eve"])
  })
})
