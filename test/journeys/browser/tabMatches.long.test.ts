/** Two matches on one link. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { join, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { meetAt, move, namesIn, profiles, seenCard, together } from "./party.ts"
import { buildSite, entered, press, startBrowser, startGame } from "./tabs.ts"

describe.skipIf(findChromium() === null)("a game's link (skipped without Chromium)", () => {
  test("two matches with play in them stay apart until a player chooses", async () => {
    const founder = await (await startBrowser())(await meetAt(await buildSite("gather")))
    const ada = founder.page
    const link = await startGame(ada)
    await join(ada, "Ada")
    await move(ada)
    await ada.waitForTimeout(1_000)
    await ada.goto("about:blank")
    const bo = await (await profiles())(link)
    await press(bo, "Start without them")
    await entered(bo)
    await join(bo, "Bo")
    await move(bo)
    await ada.goto(link)
    await seenCard(ada, "other-match")
    await press(bo, "Stay here")
    assert.deepEqual([await namesIn(ada), await namesIn(bo)], [["Ada"], ["Bo"]])
    await press(ada, "Join them")
    await together([ada, bo], ["Ada", "Bo"])
    await ada.goto("about:blank")
    await ada.goto(link)
    await until(ada, ({ seat }) => seat !== null)
    await together([ada, bo], ["Ada", "Bo"])
  })
})
