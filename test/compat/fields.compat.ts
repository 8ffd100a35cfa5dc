/** Opening old data does not notice every change: a renamed field may silently fall back to a default. */
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { storedFieldsOf } from "./fields.ts"
import { frozen, head, releases } from "./releases.ts"

test("no stored field of a release was removed or changed", async () => {
  const current = new Set(await storedFieldsOf(head))
  for (const release of releases()) {
    const stored = readFileSync(frozen(release, "fields.txt"), "utf8").trimEnd().split("\n")
    expect.soft(stored.filter((field) => !current.has(field)), `${release} stored these`).toEqual([])
  }
})
