/** A player who is alone in the blank template has every turn, so each click lands in a turn of its own. */
import assert from "node:assert/strict"
import { join } from "node:path"
import { describe, test } from "vitest"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { edit, installTemplate, serveProject } from "./templateProject.ts"

describe.skipIf(findChromium() === null)("double clicks (skipped without Chromium)", () => {
  const { open } = browsing({ webgl: false })

  test("move in one turn, while slower clicks and scripts move in each", async () => {
    const project = await installTemplate("blank")
    edit(join(project, "src/main.ts"), "  room.onError(", "  Object.assign(window, { room })\n  room.onError(")
    const { page } = await open(await serveProject(project))
    await page.getByText("Your turn").waitFor()
    const { x, y } = (await page.getByRole("button", { name: "Add 1" }).boundingBox())!
    const count = () => page.evaluate("room.view.count")
    const clickTwice = async (gapMs: number) => {
      await page.mouse.click(x + 5, y + 5)
      await page.waitForTimeout(gapMs)
      await page.mouse.click(x + 5, y + 5)
      await page.waitForTimeout(1_000)
    }
    for (const expected of [1, 2, 3]) {
      await clickTwice(120)
      assert.equal(await count(), expected)
    }
    await clickTwice(700)
    assert.equal(await count(), 5)
    await page.evaluate("(async () => { for (let n = 0; n < 5; n++) await room.moves.add(1) })()")
    assert.equal(await count(), 10)
  })
})
