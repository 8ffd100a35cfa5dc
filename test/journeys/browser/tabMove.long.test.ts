/** "Move to a new link" restarts the node of every tab. `tabRemoval.long.test.ts` presses the button; this checks the ledger, and reports the pause. */
import { assert, describe, test } from "vitest"
import { figure } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { checkHistory, latest, longestGapMs, playing, until } from "./ledger.ts"
import { gather } from "./ledgerTabs.ts"

describe.skipIf(findChromium() === null)("a move to a new link (skipped without Chromium)", () => {
  test("loses nothing, and loads the next Workers while play continues", async () => {
    const { link, players } = await gather(3)
    const { epoch } = latest(players[0]!)
    const beganMs = Date.now()
    const events = players.map(({ tab: { page } }) => {
      const seen: Array<string> = []
      page.workers()[0]!.on("close", () => seen.push("old Worker ended"))
      page.on("worker", () => seen.push("next Worker started"))
      return seen
    })
    await players[0]!.tab.page.evaluate("room.opening.tab.node.move()")
    await until("all to move", () => players.every((one) => one.tab.page.url() !== link && latest(one).epoch > epoch))
    await playing(players)
    checkHistory(players)
    for (const seen of events) assert.deepEqual(seen, ["next Worker started", "old Worker ended"])
    figure("the pause during a move", Math.max(...players.map((one) => longestGapMs(one, beganMs))))
  })
})
