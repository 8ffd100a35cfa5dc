/** "Move to a new link" restarts the node of every tab. `tabRemoval.long.test.ts` presses the button; this checks the ledger, and reports the pause. */
import { describe, test } from "vitest"
import { figure } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { checkHistory, latest, longestGapMs, playing, until } from "./ledger.ts"
import { gather } from "./ledgerTabs.ts"

describe.skipIf(findChromium() === null)("a move to a new link (skipped without Chromium)", () => {
  test("loses nothing", async () => {
    const { link, players } = await gather(3)
    const { epoch } = latest(players[0]!)
    const beganMs = Date.now()
    await players[0]!.tab.page.evaluate("room.opening.tab.node.move()")
    await until("all to move", () => players.every((one) => one.tab.page.url() !== link && latest(one).epoch > epoch))
    await playing(players)
    checkHistory(players)
    figure("the pause during a move", Math.max(...players.map((one) => longestGapMs(one, beganMs))))
  })
})
