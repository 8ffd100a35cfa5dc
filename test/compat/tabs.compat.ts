/** A tab continues the game that a release left in the browser, and still stores every field that the release did. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { findChromium } from "../journeys/browser/chromium.ts"
import { eventually } from "../journeys/process/nodes.ts"
import { firstRowInCi } from "../setup/slow.ts"
import { fieldsOf } from "./browserStorage.ts"
import { inItsSuite } from "./inCi.ts"
import { frozenIn, frozenJson, head, releases } from "./releases.ts"
import { orderings, type SavedPair, type SavedTab, tabApp } from "./tabs.ts"

describe.skipIf(findChromium() === null)("the storage of a tab (skipped without Chromium)", () => {
  firstRowInCi(test)(orderings)(
    "%s: opens with the same id, seat and score, and no field is gone",
    async (ordering) => {
      const app = await tabApp(head)
      const promised: Array<string> = []
      for (const release of releases().filter((one) => frozenIn(one, "tabs").length > 0)) {
        const saved = frozenJson<SavedTab>(release, "tabs", `${ordering}.json`)
        await app.expectKept(saved, `${ordering}&from=${release}`)
        // Migrations came with 0.4.0.
        if (release !== "0.3.0") await app.expectKept(saved, `${ordering}&updated&from=${release}`)
        promised.push(...fieldsOf(saved.storage))
      }
      assert.notDeepEqual(promised, [])

      // Opening does not notice every change: a renamed field may silently fall back to a default.
      const save = await app.play(ordering)
      // Format 5 has the states in the log itself, so a tip is only read. The update above cannot succeed without reading it.
      let missing = promised.filter((field) => !field.endsWith("/tip.$bytes string"))
      await eventually("the tab to store every field", async () => {
        const stored = fieldsOf((await save()).storage)
        missing = missing.filter((field) => !stored.includes(field))
        return missing.length === 0 || null
      }).catch((cause) => {
        throw new Error(`A tab no longer stores these fields:\n${missing.join("\n")}`, { cause })
      })
    }
  )

  const withPair = releases().filter((release) => frozenIn(release, "tabs").includes("pair.json"))
  for (const release of withPair) {
    inItsSuite(
      release,
      "tabs/pair",
      () => test(`two tabs of ${release} return to their own nodes and seats`, async () => {
        const saved = frozenJson<SavedPair>(release, "tabs", "pair.json")
        assert.deepEqual(await (await tabApp(head)).openPair(saved), saved.expected)
      })
    )
  }
})
