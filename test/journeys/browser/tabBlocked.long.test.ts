/** WebRTC runs on the page's thread, so a long task there cuts off a node whose Worker keeps running. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { findChromium } from "./chromium.ts"
import { buildLedger, checkHistory, hostOf, type Player, playing, startPlayers, until } from "./ledger.ts"
import { serveStatic, startRelay } from "./tabs.ts"

/** The player's later views. The first of them carries the earlier absences, which `checkHistory` counts. */
const since = (player: Player, atMs: number): Player => {
  const from = player.seen.findIndex((view) => view.atMs > atMs)
  assert.notEqual(from, -1)
  const absences = player.seen.slice(0, from + 1).reduce((sum, view) => sum + view.absences, 0)
  return { ...player, seen: [{ ...player.seen[from]!, absences }, ...player.seen.slice(from + 1)] }
}

describe.skipIf(findChromium() === null)("two browsers (skipped without Chromium)", () => {
  test.each(["host", "guest"])("reunite after the %s's page was blocked, and report the undone play", async (role) => {
    const site = await buildLedger((await startRelay()).url)
    const [here, there] = [await startPlayers(), await startPlayers()]
    const founder = await here(await serveStatic(site))
    await playing([founder])
    const players = [founder, await there(founder.tab.page.url())]
    await playing(players)
    const warned = new Set<Player>()
    for (const one of players) {
      await one.tab.page.exposeFunction("warn", () => void warned.add(one))
      await one.tab.page.evaluate("void room.onRollback(({ cause }) => cause === 'split' && warn())")
    }
    const host = await hostOf(players)
    const blocked = players.find((one) => (one === host) === (role === "host"))!

    const blockedAtMs = Date.now()
    await blocked.tab.page.evaluate("for (const endMs = Date.now() + 12_000; Date.now() < endMs;);")
    await until("a rollback to be reported", () => warned.size > 0)
    await playing(players)
    const reunitedAtMs = Date.now()
    await playing(players)

    assert.equal(warned.size, 1, "both sides lost their play")
    checkHistory(players.map((one) => since(one, warned.has(one) ? reunitedAtMs : blockedAtMs)))
  })
})
