/** "Move to a new link" while all play. `tabRemoval.long.test.ts` presses the button; this checks the ledger, and reports the pause. */
import { assert, describe, test } from "vitest"
import { figure } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { checkHistory, latest, longestGapMs, playing, until } from "./ledger.ts"
import { gather } from "./ledgerTabs.ts"

describe.skipIf(findChromium() === null)("a move to a new link (skipped without Chromium)", () => {
  test("keeps the Workers and the host, loses nothing, and outlasts that host", async () => {
    const { link, open, players } = await gather(3)
    const { epoch } = latest(players[0]!)
    const longestGap = (sinceMs: number): number => Math.max(...players.map((one) => longestGapMs(one, sinceMs)))
    const quietFromMs = Date.now()
    await playing(players)
    figure("the longest gap between views before a move", longestGap(quietFromMs))
    const beganMs = Date.now()
    const events: Array<string> = []
    for (const { tab: { page } } of players) {
      page.workers()[0]!.on("close", () => events.push("a Worker ended"))
      page.on("worker", () => events.push("a Worker started"))
    }
    const answer = await players[0]!.tab.page.evaluate("room.opening.tab.node.move()")
    assert.deepEqual(answer, { isDone: true, text: "[]" })
    await until("all to move", () => players.every((one) => one.tab.page.url() !== link))
    await playing(players)
    figure("the longest gap between views during a move", longestGap(beganMs))
    assert.deepEqual(events, [])
    assert.deepEqual(players.map((one) => latest(one).epoch), [epoch, epoch, epoch])

    players.push(await open(players[1]!.tab.page.url(), { isPhone: false, viewsPerLog: 1 }))
    await playing(players)
    const [host, ...others] = players
    await host!.tab.page.close()
    await until("another host", () => others.every((one) => latest(one).epoch > epoch))
    await playing(others)
    checkHistory(players)
  })
})
