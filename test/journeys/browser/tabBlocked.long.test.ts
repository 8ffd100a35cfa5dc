/** One tab is out of touch for a while, in a browser of its own, and no view that anybody was shown is undone. */
import { strict as assert } from "node:assert"
import { setTimeout } from "node:timers/promises"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { findChromium } from "./chromium.ts"
import { buildLedger, checkHistory, hostOf, type Player, playing, startPlayers } from "./ledger.ts"
import { serveStatic, startRelay } from "./tabs.ts"

const outageMs = 12_000

const mishaps = {
  blocked: ({ tab }: Player) => tab.page.evaluate(`for (const endMs = Date.now() + ${outageMs}; Date.now() < endMs;);`),
  frozen: async ({ tab }: Player) => {
    const renderer = await tab.pid()
    process.kill(renderer, "SIGSTOP")
    await setTimeout(outageMs)
    process.kill(renderer, "SIGCONT")
  }
}

describe.skipIf(findChromium() === null)("two browsers (skipped without Chromium)", () => {
  test.each(soaked([3], [2, 3, 8]))("lose nothing of %i tabs' play when one is blocked or frozen", async (count) => {
    const site = await buildLedger((await startRelay()).url)
    const browsers = [await startPlayers(), await startPlayers()]
    const players = [await browsers[0]!(await serveStatic(site), { viewsPerLog: 5 })]
    await playing(players)
    while (players.length < count) {
      players.push(await browsers[players.length % 2]!(players[0]!.tab.page.url(), { viewsPerLog: 5 }))
      await playing(players)
    }
    let rollbacks = 0
    for (const { tab } of players) {
      await tab.page.exposeFunction("warn", () => void rollbacks++)
      await tab.page.evaluate("void room.onRollback(() => warn())")
    }
    for (const mishap of Object.values(mishaps)) {
      for (const isHost of [true, false]) {
        const host = await hostOf(players)
        await mishap(players.find((one) => (one === host) === isHost)!)
        await playing(players)
        await playing(players)
        checkHistory(players)
      }
    }
    assert.equal(rollbacks, 0)
  })
})
