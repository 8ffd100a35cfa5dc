/** The templates on a server: a seat outlives its tab, and a tab that has lost its seat offers to take it back. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import { describe, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { Lan } from "../process/nodes.ts"
import { browsing } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import { press } from "./tabs.ts"
import { builtTemplate } from "./templatePages.ts"
import { edit } from "./templateProject.ts"
import { plays, seatsAt, server } from "./updatedServers.ts"

describe.skipIf(findChromium() === null)("a closed tab (skipped without Chromium)", () => {
  const browser = browsing({ webgl: false })

  test.each(soaked(["party", "arena"], ["party", "arena", "cards"]))(
    "%s continues from the bare address, and offers to play here",
    async (name) => {
      const project = await builtTemplate(name)
      const rules = join(project, "game.ts")
      edit(rules, "version: 1,", "version: 1, lifetime: { roomMs: 86_400_000 },")
      const node = await server(new Lan(), "one", "--game", rules, "--app", join(project, "dist"))()
      const [{ page: ada }, { page: bo }] = [await browser.open(node.page), await browser.open(node.page)]
      await plays[name]!(ada, bo, node.page)
      const seats = await seatsAt(node, 2)
      await ada.waitForFunction(() => Object.values(localStorage).join().includes(`"others":["Bo"]`))
      await ada.close()
      await seatsAt(node, 1)

      const next = await ada.context().newPage()
      await next.goto(node.url)
      // The arena has one room and no start screen.
      if (name !== "arena") await next.getByRole("button", { name: "Continue with Bo" }).click()
      assert.deepEqual(await seatsAt(node, 2), seats)

      // Like a duplicated tab, this window starts with a copy of the sessionStorage.
      const [twin] = await Promise.all([next.waitForEvent("popup"), next.evaluate("void open(location.href)")])
      await press(next, "Play here")
      await twin.locator("#elsewhere").waitFor()
      await next.locator("#elsewhere").waitFor({ state: "hidden" })
      assert.deepEqual(await seatsAt(node, 2), seats)
    },
    600_000
  )
})
