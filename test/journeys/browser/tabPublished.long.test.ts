/** A site where it is published: after an update, under a strict policy, and opened as a file. */
import { strict as assert } from "node:assert"
import { cpSync, readFileSync, writeFileSync } from "node:fs"
import { join as path } from "node:path"
import { pathToFileURL } from "node:url"
import { describe, test } from "vitest"
import { eventually, temporaryDirectory } from "../process/nodes.ts"
import { join, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { meetAt, namesIn, newProject, profiles, seen, seenCard } from "./party.ts"
import { buildSite, entered, press, startGame } from "./tabs.ts"

describe.skipIf(findChromium() === null)("a published site (skipped without Chromium)", () => {
  test("reloads for edited rules, and says who must reload for a version without a migration", async () => {
    const [edit, site] = [await newProject(), temporaryDirectory()]
    const publish = async (old = "", edited = "") =>
      cpSync(await buildSite(edit(old, edited)), site, { recursive: true })
    await publish()
    const open = await profiles()
    const ada = await open(await meetAt(site))
    const link = await startGame(ada)
    const seat = await join(ada, "Ada")

    await publish("x + player.dx,", "x + 2 * player.dx,")
    const [bo] = await Promise.all([open(link), ada.waitForEvent("domcontentloaded")])
    await until(ada, (shown, own) => shown.seat === own, seat)
    await entered(bo)
    await join(bo, "Bo")
    assert.deepEqual(await namesIn(bo), ["Ada", "Bo"])

    await publish("version: 1", "version: 2, startsAfreshAt: 2")
    await bo.reload()
    await bo.getByText("You have the new version").waitFor()
    await seenCard(bo, "updated")
    await ada.getByText("Another player has the new version").waitFor()
    await seen(ada, "outdated")
    await press(ada, "Reload")
    for (const page of [ada, bo]) await until(page, ({ view }) => view)
    await eventually("both to meet again", async () => String(await namesIn(bo)) === "Ada,Bo" || null)
  })

  test("plays under default-src 'self', and explains a page that is opened as a file", async () => {
    const site = await buildSite("gather")
    const index = path(site, "index.html")
    const policy = `<meta http-equiv="Content-Security-Policy" content="default-src 'self'">`
    writeFileSync(index, readFileSync(index, "utf8").replace("<head>", `<head>${policy}`))
    const open = await profiles()
    const record =
      `violations = []; addEventListener("securitypolicyviolation", (one) => violations.push(one.effectiveDirective + " " + one.blockedURI))`
    const ada = await open(await meetAt(site), (page) => page.addInitScript(record))
    const bo = await open(await startGame(ada))
    await join(ada, "Ada")
    await entered(bo)
    await ada.waitForTimeout(3_000)
    assert.equal(await ada.locator(".board-error").count(), 0)
    // Phaser probes the canvas with one image, and does without it.
    assert.deepEqual(await ada.evaluate("violations"), ["img-src data"])

    const local = await open(pathToFileURL(path(await buildSite("pong"), "index.html")).href)
    await local.getByText("hostless meet").waitFor()
    assert.equal(await local.title(), "Pong")
    await seen(local, "file")
  })
})
