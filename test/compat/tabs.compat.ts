/** A tab continues the game that a release left in the browser, and still stores every field that the release did. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import { findChromium } from "../browser/chromium.ts"
import { eventually } from "../process/nodes.ts"
import { fieldsOf } from "./browserStorage.ts"
import { frozenIn, frozenJson, head, releases } from "./releases.ts"
import { orderings, type SavedTab, tabApp } from "./tabs.ts"

describe.skipIf(findChromium() === null)("the storage of a tab (skipped without Chromium)", () => {
  test.each(orderings)("%s: opens with the same id, seat and score, and no field is gone", async (ordering) => {
    const app = await tabApp(head)
    const promised: Array<string> = []
    for (const release of releases().filter((one) => frozenIn(one, "tabs").length > 0)) {
      const saved = frozenJson<SavedTab>(release, "tabs", `${ordering}.json`)
      const { seat, view } = saved.expected
      const laterScore = view.scores[seat!] + 4_000
      assert.deepEqual(await app.open(saved), { errors: [], found: saved.expected, laterScore }, `stored by ${release}`)
      promised.push(...fieldsOf(saved.storage))
    }
    assert.notDeepEqual(promised, [])

    // Opening does not notice every change: a renamed field may silently fall back to a default.
    const save = await app.play(ordering)
    let missing = promised
    await eventually("the tab to store every field", async () => {
      const stored = fieldsOf((await save()).storage)
      missing = missing.filter((field) => !stored.includes(field))
      return missing.length === 0 || null
    }).catch((cause) => {
      throw new Error(`A tab no longer stores these fields:\n${missing.join("\n")}`, { cause })
    })
  })
})
